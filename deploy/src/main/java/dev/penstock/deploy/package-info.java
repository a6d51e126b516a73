/** The steps of {@code stage.sh} that read or write jars and pages. None of this is a part of the packages. */
@NullMarked
package dev.penstock.deploy;

import org.jspecify.annotations.NullMarked;
