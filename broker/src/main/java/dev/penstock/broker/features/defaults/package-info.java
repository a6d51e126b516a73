/** The defaults of earlier releases that give wrong results: their list, the resources that still run on them, and their alert. */
@NullMarked
package dev.penstock.broker.features.defaults;

import org.jspecify.annotations.NullMarked;
