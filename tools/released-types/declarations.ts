import type { Checker, Type } from 'typescript/sync';
import {
  exportsOf,
  type Field,
  isStructured,
  itemsOf,
  membersOf,
  propertiesOf,
  signatureOf,
} from './checker';

/** The library exports no symbol, so no program can read a field whose key is one. The checker calls those `__@…`. */
const isNamed = ({ name }: Field) => !name.startsWith('__@');

/**
 * Prints the exports of a module as one declaration file, with only the types that its functions reach.
 * Generic and inherited types are written out. Of an exported type only the name is kept, because the functions have its shape.
 */
export function declarationsOf(checker: Checker, entry: string): string {
  const names = new Map<number, string>();
  const interfaces: string[] = [];

  function printField({ name, type, isOptional }: Field): string {
    return `${/^\w+$/.test(name) ? name : JSON.stringify(name)}${isOptional ? '?' : ''}: ${print(type)}`;
  }

  function print(type: Type): string {
    if (type.isErrorType()) throw new Error(`${entry} has a type that cannot be resolved.`);
    return membersOf(type).map(printMember).join(' | ').replace('false | true', 'boolean');
  }

  function printMember(type: Type): string {
    if (type.isIntersectionType() && !isStructured(type)) return type.getTypes().map(print).join(' & ');
    if (!isStructured(type)) return checker.typeToString(type);
    const items = itemsOf(checker, type)?.map(print).join(', ');
    if (items !== undefined) {
      const isMutable = type.getProperty('push') !== undefined;
      if (!type.isTupleType()) return `${isMutable ? 'Array' : 'ReadonlyArray'}<${items}>`;
      return `${isMutable ? '' : 'readonly '}[${items}]`;
    }
    const signature = signatureOf(checker, type);
    if (signature)
      return `((${signature.parameters.map(printField).join(', ')}) => ${print(signature.result)})`;
    return names.get(type.id) ?? declareInterface(type);
  }

  function declareInterface(type: Type): string {
    const ownName = (type.getAliasSymbol() ?? type.getSymbol())?.name ?? '';
    const name = `${/^[A-Z]\w*$/.test(ownName) ? ownName : 'Object'}_${names.size}`;
    // The name is recorded first, because a type may contain itself.
    names.set(type.id, name);
    const fields = [
      ...propertiesOf(checker, type).filter(isNamed).map(printField),
      ...type
        .getIndexInfos()
        .map(({ keyType, valueType }) => `[key: ${print(keyType)}]: ${print(valueType)}`),
    ];
    interfaces.push(`interface ${name} { ${fields.join('; ')} }`);
    return name;
  }

  const exported = [...exportsOf(checker, entry)].map(([name, type]) =>
    type ? `export declare const ${name}: ${print(type)};` : `export type ${name} = unknown;`,
  );
  // Without `export {}`, a declaration file exports its interfaces too.
  return [...exported.sort(), 'export {};', ...interfaces, ''].join('\n');
}
