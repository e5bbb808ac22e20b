/**
 * Finds the changes of a module's types that break programs written for a release.
 * One assignment would not do: TypeScript accepts the removal of an optional key, and refuses a new name in a list of
 * choices. So this walks both types together, and asks the checker whether each plain value is assignable.
 */
import { type Checker, type Type, TypeFlags } from 'typescript/sync';
import {
  exportsOf,
  type Field,
  isStructured,
  itemsOf,
  membersOf,
  propertiesOf,
  signatureOf,
} from './checker';

/** Programs pass options `in` to the library, and results come `out`. */
type Flow = 'in' | 'out';

const under = (path: string, breaks: readonly string[]) => breaks.map((text) => path + text);
const isName = (type: Type) => type.isStringLiteralType();

/** Returns one line for each break, such as `size().result.nodes is removed`. */
export function breaksOf(checker: Checker, releasedFile: string, currentFile: string): string[] {
  const comparison = new Comparison(checker);
  const current = exportsOf(checker, currentFile);
  return [...exportsOf(checker, releasedFile)].flatMap(([name, old]) => {
    const now = current.get(name);
    if (old && now) return under(name, comparison.types(old, now, 'out'));
    return old || !current.has(name) ? [`${name} is removed`] : [];
  });
}

class Comparison {
  private readonly known = new Map<string, readonly string[]>();

  constructor(private readonly checker: Checker) {}

  types(old: Type, now: Type, flow: Flow): readonly string[] {
    const key = `${old.id} ${now.id} ${flow}`;
    let breaks = this.known.get(key);
    if (breaks === undefined) {
      // This entry ends the walk through a type that contains itself.
      this.known.set(key, []);
      breaks = [...new Set(this.unions(old, now, flow))];
      this.known.set(key, breaks);
    }
    return breaks;
  }

  /** Each alternative that one side can give must fit an alternative that the other side expects. */
  private unions(old: Type, now: Type, flow: Flow): readonly string[] {
    if (old.id === now.id && !old.isErrorType()) return [];
    if ((old.flags | now.flags) & TypeFlags.Any) return [' has no checked type'];
    const [given, expected] = flow === 'out' ? [now, old] : [old, now];
    return membersOf(given).flatMap((member) => {
      const [closest] = this.counterparts(member, expected)
        .map((other) =>
          flow === 'out' ? this.structures(other, member, flow) : this.structures(member, other, flow),
        )
        .sort((a, b) => a.length - b.length);
      if (closest) return closest;
      if (this.checker.isTypeAssignableTo(member, expected)) return [];
      if (flow === 'in') return [` no longer accepts ${this.checker.typeToString(member)}`];
      return this.isNewChoice(member, old, now) ? [] : [` can now be ${this.checker.typeToString(member)}`];
    });
  }

  /** Returns the alternatives in `union` that no tag, such as `kind` or `ok`, tells from `member`. */
  private counterparts(member: Type, union: Type): Type[] {
    const others = isStructured(member) ? membersOf(union).filter(isStructured) : [];
    if (others.length < 2) return others;
    const tags = propertiesOf(this.checker, member).filter(({ type }) =>
      membersOf(type).every((one) => one.isLiteralType()),
    );
    return others.filter((other) =>
      tags.every(({ name, type }) => {
        const tag = other.getProperty(name);
        return (
          !tag ||
          membersOf(type).some((one) =>
            this.checker.isTypeAssignableTo(one, this.checker.getTypeOfSymbol(tag)),
          )
        );
      }),
    );
  }

  /** A name, or an object tagged with one, is a new choice only if the old ones remain. Otherwise one was renamed. */
  private isNewChoice(member: Type, old: Type, now: Type): boolean {
    if (!isName(member) && !isStructured(member)) return false;
    const choices = membersOf(old).filter(isName(member) ? isName : isStructured);
    const remains = (choice: Type) =>
      isName(choice)
        ? this.checker.isTypeAssignableTo(choice, now)
        : this.counterparts(choice, now).length > 0;
    return choices.length > 0 && choices.every(remains);
  }

  private structures(old: Type, now: Type, flow: Flow): readonly string[] {
    return this.lists(old, now, flow) ?? this.functions(old, now, flow) ?? this.objects(old, now, flow);
  }

  private lists(old: Type, now: Type, flow: Flow): readonly string[] | undefined {
    const [oldItems, items] = [old, now].map((type) => itemsOf(this.checker, type));
    if (!oldItems && !items) return undefined;
    if (!oldItems || oldItems.length !== items?.length) return [' has another shape'];
    const [given, expected] = flow === 'out' ? [now, old] : [old, now];
    if (expected.getProperty('push') && !given.getProperty('push')) return [' differs in `readonly`'];
    return oldItems.flatMap((item, index) => under('[]', this.types(item, items[index] ?? item, flow)));
  }

  private functions(old: Type, now: Type, flow: Flow): readonly string[] | undefined {
    const [before, after] = [old, now].map((type) => signatureOf(this.checker, type));
    if (!before && !after) return undefined;
    if (!before || !after) return [' has another shape'];
    // Parameters match by position, and flow against the function itself.
    const numbered = (fields: Field[]) =>
      fields.map((field, index) => ({ ...field, name: `(argument ${index + 1})` }));
    // A callback may get an argument that was always undefined, if the old callbacks still compile.
    const isFree = ({ type }: Field) =>
      flow === 'in' && type.flags & TypeFlags.Undefined && this.checker.isTypeAssignableTo(old, now);
    const promised = numbered(before.parameters).filter((field) => !isFree(field));
    return [
      ...this.fields(promised, numbered(after.parameters), flow === 'in' ? 'out' : 'in'),
      ...under('()', this.types(before.result, after.result, flow)),
    ];
  }

  private objects(old: Type, now: Type, flow: Flow): readonly string[] {
    const fieldsOf = (type: Type): Field[] => [
      ...propertiesOf(this.checker, type),
      ...type.getIndexInfos().map(({ valueType }) => ({ name: '*', type: valueType, isOptional: true })),
    ];
    return under('.', this.fields(fieldsOf(old), fieldsOf(now), flow));
  }

  private fields(before: readonly Field[], after: readonly Field[], flow: Flow): readonly string[] {
    const changed = before.flatMap((old) => {
      const now = after.find(({ name }) => name === old.name);
      if (now === undefined) return [`${old.name} is removed`];
      if (flow === 'out' && now.isOptional && !old.isOptional) return [`${old.name} is now optional`];
      return under(old.name, this.types(old.type, now.type, flow));
    });
    if (flow === 'out') return changed;
    const required = after.filter(
      (now) => !now.isOptional && !before.some((old) => old.name === now.name && !old.isOptional),
    );
    return [...required.map(({ name }) => `${name} is now required`), ...changed];
  }
}
