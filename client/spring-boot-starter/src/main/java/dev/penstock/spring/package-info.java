/** Wires the client into an application of Spring Boot 3 or 4. The rules of a consumer are all in the client. */
@NullMarked
package dev.penstock.spring;

import org.jspecify.annotations.NullMarked;
