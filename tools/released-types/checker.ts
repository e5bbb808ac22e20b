/** Opens modules in TypeScript's checker, and reads their types. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { isParameterDeclaration } from 'typescript/ast/is';
import { API, type Checker, SymbolFlags, type Type } from 'typescript/sync';

export const libraryEntry = 'core/src/index.ts';
export const releasesFolder = 'tools/released-types/generated';

/** A property of an object, or a parameter of a function. */
export interface Field {
  readonly name: string;
  readonly type: Type;
  readonly isOptional: boolean;
}

/** Calls `use` with a checker that knows these files, under the project's compiler options. */
export function withChecker<Result>(files: readonly string[], use: (checker: Checker) => Result): Result {
  const api = new API();
  try {
    const { compilerOptions } = JSON.parse(readFileSync('tsconfig.base.json', 'utf8'));
    const config = { compilerOptions: { ...compilerOptions, lib: ['ES2023'] }, files };
    const { options, fileNames } = api.parseJsonConfigFileContent(config, { configDirectory: resolve('.') });
    return use(api.createProgram(fileNames, options).getProject().checker);
  } finally {
    api.close();
  }
}

/** Returns the type of each exported value by its name. The name of an exported type maps to `undefined`. */
export function exportsOf(checker: Checker, file: string): Map<string, Type | undefined> {
  const module = checker.getSymbolOfSourceFile(resolve(file));
  if (module === undefined) throw new Error(`${file} is not a module.`);
  const values = new Map(
    propertiesOf(checker, checker.getTypeOfSymbol(module)).map(({ name, type }) => [name, type]),
  );
  return new Map(checker.getExportsOfModule(module).map(({ name }) => [name, values.get(name)]));
}

export const membersOf = (type: Type): readonly Type[] => (type.isUnionType() ? type.getTypes() : [type]);

/** Says whether a type is an object, a list or a function. */
export const isStructured = (type: Type): boolean =>
  type.isIntersectionType() ? type.getTypes().every(isStructured) : type.isObjectType();

/** Returns the item type of an array, the item types of a tuple, or `undefined` for any other type. */
export function itemsOf(checker: Checker, type: Type): readonly Type[] | undefined {
  const isList = type.isTupleType() || checker.isArrayType(type);
  return isList && type.isTypeReference() ? checker.getTypeArguments(type) : undefined;
}

export function propertiesOf(checker: Checker, type: Type): Field[] {
  return type.getProperties().map((symbol) => ({
    name: symbol.name,
    type: checker.getNonMissingTypeOfSymbol(symbol),
    isOptional: (symbol.flags & SymbolFlags.Optional) !== 0,
  }));
}

/** Returns the parameters and the result of a function, or `undefined` for any other type. */
export function signatureOf(checker: Checker, type: Type): { parameters: Field[]; result: Type } | undefined {
  const [signature, overload] = type.getCallSignatures();
  if (signature === undefined) return undefined;
  if (overload !== undefined) throw new Error('Overloaded functions cannot be compared.');
  const parameters = signature.getParameters().map((symbol, index) => {
    const declaration = symbol.valueDeclaration?.resolve();
    return {
      name: symbol.name,
      type: checker.getParameterType(signature, index),
      isOptional:
        declaration !== undefined &&
        isParameterDeclaration(declaration) &&
        checker.isOptionalParameter(declaration),
    };
  });
  return { parameters, result: checker.getReturnTypeOfSignature(signature) };
}
