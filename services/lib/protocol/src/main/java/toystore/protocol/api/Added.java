package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Marks an optional field that a record got after its first release. The field is {@code Nullable}
 * and follows all older fields. CBOR, JSON and hashes leave it out while it is null, so a record
 * that does not use the field keeps its bytes. All readers accept its absence.
 *
 * <p>A record that only the store reads can also add a {@code boolean}. Its value false is then
 * treated like null.
 */
@Retention(RetentionPolicy.RUNTIME)
@JacksonAnnotationsInside
@JsonInclude(JsonInclude.Include.NON_NULL)
public @interface Added {}
