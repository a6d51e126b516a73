-- Rows with ordinary values, extreme ones and nulls.
insert into "User" values
  (1, 'Ann@Example.com', 'Ann Müller', 'ADMIN', '{a,b}'), (2, 'bob@example.com', null, 'MEMBER', null),
  (3, 'cy@example.org', 'Cy', 'MEMBER', '{}');
insert into billing.invoices values
  (1, 1, 'in-progress', '{in-progress}', 1234.5), (2, 1, 'done', '{in-progress,done}', -0.99), (3, 2, 'VOID', '{}', 0),
  (4, 2, null, null, null);

insert into samples values
  (1, '50% off', 'a', 'ab', 'Straße', '1010', '101', 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11', '<a>b</a>', '10.0.0.1', 'MiXed', true, 7, 42,
   9223372036854775807, 0.1, 0.1, 19.9, 1234567.89, '2026-11-21 10:00:00.123456', '2026-11-21 10:00:00.123+02', '2026-11-21',
   '10:30:00.5', '10:30:00+02', '{"a": 1,  "b": [1.10]}', '{"n":1,"s":"abc","t":["a",1,{"k":2}],"o":{"x":null},"ok":true}', '\x00ff',
   '{a,"b c","NULL"}', '{a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11}', '{t,f}', '{1,2}', '{9223372036854775807}', '{0.1,1e300}', '{1.10}',
   '{12.5}', '{2026-11-21 10:00:00.123}', '{2026-11-21}', array['{"a":1}', '[1]', '"x"']::jsonb[], array['\x00ff'::bytea]),
  (2, '50 off', 'B', 'abcde', '2026-11-21', '0000', '', 'ffffffff-0000-0000-0000-000000000000', 'text', '2001:db8::1/64', 'other', false,
   -32768, 2147483647, -1, -1e-300, 3.4e38, -123456789012345678901234567890.0123456789, -1234.56, '1969-12-31 23:59:59.9999',
   '0100-01-01 00:00:00+00', '1900-01-01', '00:00:00', '08:30:00+00', '[]', '{"n":"1","s":5,"t":"a","o":{"x":1,"y":2},"0":"z"}', '',
   '{}', '{}', '{}', '{}', '{}', '{}', '{}', '{}', '{}', '{}', '{}', '{}'),
  (3, '', '', '', '007', '1111', '1', null, null, '10.0.0.1/8', '', null, 0, 0, 0, 1e21, 16777217, 0, 0.01, '9999-12-31 23:59:59.999',
   '2026-11-21 08:00:00.123+00', '2026-11-22', '23:59:59.999999', '23:00:00-05:30', '"text"', '["a","b",[1]]', '\x5c78',
   '{b}', null, null, '{2,1}', null, null, null, null, null, null, null, null);
insert into samples (id) values (4);
insert into samples (id, text, jsonb, double, "decimal") values
  (5, E'a\\b\n"😀', '"abc"', 'Infinity', 5), (6, '9', '7', '-Infinity', 10), (7, '10', '{"n":2.50}', 5, null);
