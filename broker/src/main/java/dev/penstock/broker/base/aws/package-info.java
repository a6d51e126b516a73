/** The node as a client of AWS: its credentials, buckets for backups, and logins to RDS. */
@NullMarked
package dev.penstock.broker.base.aws;

import org.jspecify.annotations.NullMarked;
