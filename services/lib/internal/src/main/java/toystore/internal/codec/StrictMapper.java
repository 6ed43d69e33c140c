package toystore.internal.codec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.MapperBuilder;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.jsontype.NamedType;
import tools.jackson.databind.type.LogicalType;
import toystore.protocol.api.Added;

/**
 * Configures Jackson to reject unknown, missing and wrongly typed fields. If the store ignored an
 * invalid field, a purchase could differ from the request without an error.
 */
public final class StrictMapper {
  private StrictMapper() {}

  public static <M extends ObjectMapper, B extends MapperBuilder<M, B>> M build(B builder) {
    return builder
        .annotationIntrospector(
            AnnotationIntrospector.pair(new Declarations(), builder.annotationIntrospector()))
        // Stored bytes and their hashes depend on the next two settings. Fields are written in the
        // order of their declaration. An enum constant is written with its declared name, not with
        // the text that toString shows to users.
        .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
        .disable(EnumFeature.READ_ENUMS_USING_TO_STRING, EnumFeature.WRITE_ENUMS_USING_TO_STRING)
        .enable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
        .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
        .enable(
            DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
            DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
            DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT, DeserializationFeature.WRAP_EXCEPTIONS)
        .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
        .withCoercionConfig(
            LogicalType.Textual,
            text ->
                text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                    .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                    .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
        .build();
  }

  /** Teaches Jackson the meaning of the annotations {@link CborTag} and {@link Added}. */
  private static final class Declarations extends NopAnnotationIntrospector {
    /** Returns the subtypes of a sealed interface: the same tagged records as in CBOR. */
    @Override
    public @Nullable List<NamedType> findSubtypes(MapperConfig<?> config, Annotated type) {
      return type.getRawType().isSealed()
          ? RecordCodec.taggedKinds(type.getRawType()).map(NamedType::new).toList()
          : null;
    }

    /** Marks every field as required, except an {@link Added} field. */
    @Override
    public Boolean hasRequiredMarker(MapperConfig<?> config, AnnotatedMember member) {
      return !member.hasAnnotation(Added.class);
    }

    /** Omits an {@link Added} boolean from the output if it is false. */
    @Override
    public JsonInclude.Value findPropertyInclusion(MapperConfig<?> config, Annotated member) {
      return isAddedFlag(member)
          ? JsonInclude.Value.empty().withValueInclusion(JsonInclude.Include.NON_DEFAULT)
          : JsonInclude.Value.empty();
    }

    /** Reads a missing {@link Added} boolean as false. */
    @Override
    public JsonSetter.Value findSetterInfo(MapperConfig<?> config, Annotated member) {
      return isAddedFlag(member)
          ? JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)
          : JsonSetter.Value.empty();
    }

    private static boolean isAddedFlag(Annotated member) {
      return member.getRawType() == boolean.class && member.hasAnnotation(Added.class);
    }
  }
}
