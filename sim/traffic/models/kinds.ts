import { z } from 'zod';
import { kindsOf } from '../../input/fields.ts';

type KindSchema = z.ZodObject<{ readonly kind: z.ZodLiteral<string> }>;

/** The schema and the builder of one kind. */
interface Kind<Schema extends KindSchema, Context, Built> {
  readonly schema: Schema;
  build(spec: z.output<Schema>, context: Context): Built;
}

/**
 * Joins the kinds of one field of a scenario into one schema and one builder. The name of a kind appears only in its
 * schema.
 *
 * It is curried because TypeScript infers either all type arguments of a call or none.
 */
export function kindsFor<Context, Built>() {
  return <const Schemas extends readonly [KindSchema, ...KindSchema[]]>(
    ...kinds: { readonly [Index in keyof Schemas]: Kind<Schemas[Index], Context, Built> }
  ) => {
    const byName = new Map<string, Kind<KindSchema, Context, Built>>(
      kinds.map((kind) => [kind.schema.shape.kind.value, kind]),
    );
    const schemas = kinds.map(({ schema }) => schema) as unknown as Schemas;
    return {
      schema: z.discriminatedUnion('kind', schemas, kindsOf([...byName.keys()])),
      build(spec: z.output<Schemas[number]>, context: Context): Built {
        const kind = byName.get(spec.kind);
        if (kind === undefined) throw new RangeError(`unknown kind ${spec.kind}`);
        return kind.build(spec, context);
      },
    };
  };
}
