/** Finds the English texts that the code marks for translation, and the files of the catalogues. */

import { readdirSync, readFileSync } from 'node:fs';
import { type CallExpression, parseSync } from '@swc/core';
import { catalogueKey } from '#core/base/messages/catalogues';

export interface SourceText {
  readonly path: string;
  /** Undefined where the argument is no string literal, so that no catalogue can have it. */
  readonly en: string | undefined;
  readonly key: string;
}

/** Returns the paths of the source files of the core and the server, without generated ones. */
export function sourceFiles(): string[] {
  return ['core/src', 'server/src']
    .flatMap((root) =>
      readdirSync(root, { recursive: true, encoding: 'utf8' }).map(
        (name) => `${root}/${name.replaceAll('\\', '/')}`,
      ),
    )
    .filter((path) => path.endsWith('.ts') && !path.includes('/generated/'));
}

/** Returns the paths of the catalogues. */
export function catalogueFiles(): string[] {
  return readdirSync('core/locales').map((name) => `core/locales/${name}`);
}

/** Returns the text of every call of `tr` and `trAs`. */
export function sourceTexts(): SourceText[] {
  return sourceFiles().flatMap((path) => {
    const text = readFileSync(path, 'utf8');
    if (!/\btr(?:As)?\(/.test(text)) return [];
    return callsIn(parseSync(text, { syntax: 'typescript', target: 'es2022' })).flatMap(
      ({ callee, arguments: given }) => {
        const name = callee.type === 'Identifier' ? callee.value : '';
        if (name !== 'tr' && name !== 'trAs') return [];
        const [first, second] = given.map(({ expression }) =>
          expression.type === 'StringLiteral' ? expression.value : undefined,
        );
        const [context, en] = name === 'tr' ? [undefined, first] : [first, second];
        return [{ path, en, key: catalogueKey(en ?? '', context) }];
      },
    );
  });
}

/** Walks the syntax tree, which is plain data. */
function callsIn(node: unknown, calls: CallExpression[] = []): CallExpression[] {
  if (typeof node !== 'object' || node === null) return calls;
  if (isCall(node)) calls.push(node);
  for (const child of Object.values(node)) callsIn(child, calls);
  return calls;
}

function isCall(node: object): node is CallExpression {
  return 'type' in node && node.type === 'CallExpression';
}
