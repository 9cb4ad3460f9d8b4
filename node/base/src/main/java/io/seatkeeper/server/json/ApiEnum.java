package io.seatkeeper.server.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Has JSON use the {@link ApiNames} of an enum's constants. Any other enum is written by its Java
 * names, which stored documents and messages between nodes rely on.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface ApiEnum {}
