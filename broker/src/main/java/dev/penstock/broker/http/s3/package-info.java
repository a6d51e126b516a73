/** A bucket of an S3-compatible server as the target of backups. */
@NullMarked
package dev.penstock.broker.http.s3;

import org.jspecify.annotations.NullMarked;
