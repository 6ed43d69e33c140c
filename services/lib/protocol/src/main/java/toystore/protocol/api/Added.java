package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Marks an optional field that was added to a record after the record's first release. The field is
 * {@code Nullable} and is declared after all older fields. While it is null, it is left out of
 * CBOR, JSON and hashes. So a record that does not use the field is encoded exactly as in the older
 * release. All decoders accept input without the field.
 *
 * <p>If only the store itself decodes a record, and no client does, an added field can also be a
 * {@code boolean}. The field is then left out while it is false.
 */
@Retention(RetentionPolicy.RUNTIME)
@JacksonAnnotationsInside
@JsonInclude(JsonInclude.Include.NON_NULL)
public @interface Added {}
