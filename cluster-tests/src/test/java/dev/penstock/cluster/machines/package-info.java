/** Networks and disks that a test can break, on one Linux machine. They need root, and exist in a sandbox only. */
@NullMarked
package dev.penstock.cluster.machines;

import org.jspecify.annotations.NullMarked;
