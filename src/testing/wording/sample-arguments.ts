/** Builds arguments for a function from its TypeScript signature. A field gets its value when it's first read. */
import { type Checker, type Signature, type Type, TypeFlags } from 'typescript/sync';

/** Which of its possible values each field takes, by path. Fields that aren't listed take the first. */
export type Choices = Readonly<Record<string, number>>;

/** Makes every list empty unless its path is listed too. */
export const EMPTY_LISTS: Choices = { '[]': 2 };

export interface Field {
  readonly path: string;
  /** How many values it could take. */
  readonly options: number;
  readonly value: unknown;
}

export interface Sample {
  readonly values: readonly unknown[];
  /** The fields that have been read so far. */
  readonly fields: readonly Field[];
}

interface Builder {
  build(type: Type, path: string): unknown;
  /** A number that no other field has, so that a text shows which field it uses. */
  nextNumber(): number;
}

type Option = (path: string, builder: Builder) => unknown;

/** The limit on the fields in one sample. Without it, building a recursive type such as a log might never end. */
const MAX_FIELDS = 200;

export function createSampler(checker: Checker): (signature: Signature, choices: Choices) => Sample {
  const known = new Map<number, readonly Option[]>();
  const lists = new Set<readonly Option[]>();
  const parameters = new Map<Signature, readonly (readonly [string, Type])[]>();
  const constants = (...values: unknown[]): Option[] => values.map((value) => () => value);
  const isMissing = ({ flags }: Type) => Number((flags & (TypeFlags.Null | TypeFlags.Undefined)) !== 0);

  function optionsOf(type: Type): readonly Option[] {
    const options = known.get(type.id) ?? findOptions(type);
    known.set(type.id, options);
    return options;
  }

  function findOptions(type: Type): readonly Option[] {
    if (type.isUnionType())
      return type
        .getTypes()
        .toSorted((a, b) => isMissing(a) - isMissing(b))
        .flatMap(optionsOf);
    if (type.isLiteralType()) return constants(type.value);
    if (isMissing(type)) return constants(type.flags & TypeFlags.Null ? null : undefined);
    if (type.flags & TypeFlags.Number) return [(_, { nextNumber }) => nextNumber(), ...constants(1, 0, -1, 500_000)];
    if (!type.isObjectType() && !type.isIntersectionType())
      return [(path) => `{${/(\w+)[^a-z]*$/i.exec(path)?.[1]}}`, ...constants('')];
    if (type.isTypeReference() && checker.isArrayLikeType(type)) {
      const items = checker.getTypeArguments(type);
      const isTuple = checker.isTupleType(type);
      const options = (isTuple ? [items] : [1, 2, 0].map((length) => Array(length).fill(items[0]))).map(
        (list): Option =>
          (path, { build }) =>
            list.map((item, i) => build(item, `${path}[${i}]`)),
      );
      lists.add(options);
      return options;
    }
    const result = type.getCallSignatures()[0]?.getReturnType();
    if (result)
      return [
        (path, { build }) =>
          () =>
            build(result, `${path}()`),
      ];
    const fields = type.getProperties();
    const types = new Map<string, Type>();
    return [
      (path, { build }) => {
        const object = {};
        for (const field of fields) {
          const get = () => {
            if (!types.has(field.name)) types.set(field.name, checker.getTypeOfSymbol(field));
            return build(types.get(field.name) as Type, `${path}.${field.name}`);
          };
          Object.defineProperty(object, field.name, { get, enumerable: true });
        }
        return object;
      },
    ];
  }

  return (signature, choices) => {
    const fields: Field[] = [];
    const built = new Map<string, unknown>();
    let number = 2;
    const builder: Builder = {
      nextNumber: () => number++,
      build(type, path) {
        if (built.has(path)) return built.get(path);
        if (fields.length > MAX_FIELDS) throw new RangeError(`${path} is nested too deeply`);
        const options = optionsOf(type);
        const choice = choices[path] ?? (lists.has(options) ? choices['[]'] : 0);
        const value = (options[choice] ?? options[0])(path, builder);
        built.set(path, value);
        fields.push({ path, options: options.length, value });
        return value;
      },
    };
    // Destructured parameters are named `__0`, `__1`, and so on.
    const named =
      parameters.get(signature) ??
      signature.getParameters().map((one) => [one.name.replace('__', '$'), checker.getTypeOfSymbol(one)] as const);
    parameters.set(signature, named);
    const values = named.map(([name, type]) => builder.build(type, name));
    return { values: signature.hasRestParameter ? values.flat() : values, fields };
  };
}
