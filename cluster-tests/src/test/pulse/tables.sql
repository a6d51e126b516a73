-- The tables of schema.prisma.
create extension citext;
create schema billing;
create type "Role" as enum ('ADMIN', 'MEMBER');
create type billing.invoice_stage as enum ('in-progress', 'done', 'VOID');

create table "User" (id int primary key, email citext not null unique, full_name text, role "Role" not null, tags text[]);
create table billing.invoices (
  id int primary key, buyer_id int not null references "User", stage billing.invoice_stage,
  history billing.invoice_stage[], total money);
alter table billing.invoices replica identity full;

create collation english (provider = icu, locale = 'en');
create table samples (
  id int primary key, text text collate "C", english text collate english, "char" char(5) collate "C", "varchar" varchar(20),
  "bit" bit(4), varbit varbit(8), uuid uuid, xml xml, inet inet, citext citext, flag boolean, small smallint, oid oid,
  big bigint, double double precision, "real" real, "decimal" numeric(40, 10), money money, "timestamp" timestamp(6),
  timestamptz timestamptz(6), date date, "time" time(6), timetz timetz(6), json json, jsonb jsonb, bytes bytea,
  texts text[], uuids uuid[], flags boolean[], ints int[], bigs bigint[], doubles double precision[], decimals numeric[],
  moneys money[], timestamps timestamp(3)[], dates date[], jsons jsonb[], blobs bytea[]);

create table products (id int primary key, net int not null, gross int generated always as (net * 2) stored);
create table "Draft" (id int primary key);
create table visits (id int primary key) partition by hash (id);
create table visits_0 partition of visits for values with (modulus 1, remainder 0);
