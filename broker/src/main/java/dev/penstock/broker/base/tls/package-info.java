/** Certificates and keys in files: read, read again when they change, and issued. */
@NullMarked
package dev.penstock.broker.base.tls;

import org.jspecify.annotations.NullMarked;
