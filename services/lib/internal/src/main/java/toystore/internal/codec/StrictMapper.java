package toystore.internal.codec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.cfg.MapperBuilder;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.type.LogicalType;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Added;

/**
 * Configures Jackson to reject unknown, missing and wrongly typed fields. If the store ignored an
 * invalid field, a purchase could differ from the request without an error.
 */
public final class StrictMapper {
  private StrictMapper() {}

  public static <M extends ObjectMapper, B extends MapperBuilder<M, B>> M build(B builder) {
    M mapper =
        builder
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .enable(
                DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .disable(
                DeserializationFeature.ACCEPT_FLOAT_AS_INT, DeserializationFeature.WRAP_EXCEPTIONS)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .withCoercionConfig(
                LogicalType.Textual,
                text ->
                    text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                        .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                        .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
            .build();
    mapper.setAnnotationIntrospector(
        AnnotationIntrospector.pair(
            new Declarations(), mapper.getDeserializationConfig().getAnnotationIntrospector()));
    return mapper;
  }

  /** Tells Jackson what the declarations of records say. */
  private static final class Declarations extends NopAnnotationIntrospector {
    /** A sealed interface has the same kinds as in CBOR. */
    @Override
    public @Nullable List<NamedType> findSubtypes(Annotated type) {
      return type.getRawType().isSealed()
          ? RecordCodec.taggedKinds(type.getRawType()).map(NamedType::new).toList()
          : null;
    }

    /** Only an {@link Added} field may be missing. */
    @Override
    public Boolean hasRequiredMarker(AnnotatedMember member) {
      return !member.hasAnnotation(Added.class);
    }

    /** An added flag is left out while it is false. */
    @Override
    public JsonInclude.Value findPropertyInclusion(Annotated member) {
      return isAddedFlag(member)
          ? JsonInclude.Value.empty().withValueInclusion(JsonInclude.Include.NON_DEFAULT)
          : JsonInclude.Value.empty();
    }

    /** An added flag that is missing is false. */
    @Override
    public JsonSetter.Value findSetterInfo(Annotated member) {
      return isAddedFlag(member)
          ? JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)
          : JsonSetter.Value.empty();
    }

    private static boolean isAddedFlag(Annotated member) {
      return member.getRawType() == boolean.class && member.hasAnnotation(Added.class);
    }
  }
}
