/** Groups: create, change, seek, describe, delete; their dead letters, and the retention of streams. */
@NullMarked
package dev.penstock.broker.features.groups;

import org.jspecify.annotations.NullMarked;
