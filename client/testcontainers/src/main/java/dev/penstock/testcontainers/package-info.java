/** Runs Penstock in the tests of an application, with Testcontainers. */
@NullMarked
package dev.penstock.testcontainers;

import org.jspecify.annotations.NullMarked;
