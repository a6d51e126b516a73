/** An application in a package of Spring, as its Petclinic is. */
@NullMarked
package org.springframework.samples;

import org.jspecify.annotations.NullMarked;
