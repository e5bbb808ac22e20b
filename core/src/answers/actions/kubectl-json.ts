/** JSON for a command line, with a shell variable in place of each secret. */

import { asObject } from '../../input/formats/operator/json';
import type { Json } from '../../input/schemas/operator/schema';
import { isSecretKey, replaceSecrets } from '../../model/results/secrets';
import { shellWord, variableName, withInput } from './shell';

/** Secrets by the names of their variables. */
export type Secrets = ReadonlyMap<string, string>;

export interface CommandJson {
  /** Text and the names of variables in turn, text first. */
  readonly parts: readonly string[];
  readonly secrets: Secrets;
}

/**
 * A variable is named after the place of its secret: `ORDERS_TIKV_ENV_DB_PASSWORD`. `newer`: for a rollback, the secrets of the
 * step that it takes back. A secret that had another value there starts with `OLD_`.
 */
export function commandJson(owner: string, value: Json, newer?: Secrets): CommandJson {
  const secrets = new Map<string, string>();
  const whole = JSON.stringify(value);
  let mark = '\ue000';
  while (whole.includes(mark)) mark += '\ue001';
  const counts = new Map<string, number>();
  const variable = (path: readonly string[], secret: string) => {
    const place = variableName([owner, ...path.filter((key) => !/^(?:spec|template)$/.test(key))].join('_'));
    const count = (counts.get(place) ?? 0) + 1;
    counts.set(place, count);
    const plain = count === 1 ? place : `${place}_${count}`;
    const name = newer === undefined || newer.get(plain) === secret ? plain : `OLD_${plain}`;
    secrets.set(name, secret);
    return mark + name + mark;
  };
  const write = (inner: Json, path: readonly string[]): string => {
    if (Array.isArray(inner))
      return `[${inner.map((item, at) => write(item, [...path, `${asObject(item)?.name ?? at}`]))}]`;
    const object = asObject(inner);
    if (object !== undefined) {
      // A variable of the environment is a `name` with a `value`.
      const below = (key: string) => (key === 'value' && 'name' in object ? path : [...path, key]);
      return `{${Object.entries(object).map(([key, one]) => `${JSON.stringify(key)}:${write(one, below(key))}`)}}`;
    }
    const isSecret = isSecretKey(path.at(-1) ?? '') && !/^(?:true|false|null|)$/i.test(`${inner}`);
    if (typeof inner !== 'string') return isSecret ? variable(path, `${inner}`) : JSON.stringify(inner);
    return JSON.stringify(
      isSecret
        ? variable(path, inner)
        : replaceSecrets(inner, (key, quoted) => {
            const [, open = '', secret = '', close = ''] =
              /^("""|'''|["']|)(.*?)(\1\s*)$/s.exec(quoted) ?? [];
            return secret === '' ? quoted : open + variable([...path, key], secret) + close;
          }),
    );
  };
  return { parts: write(value, []).split(mark).map(printable), secrets };
}

/** Output drops invisible characters, and `${` would be taken for a variable to set. JSON can spell both otherwise. */
function printable(json: string): string {
  return json.replace(/[\p{Cc}\p{Cf}\u2028\u2029]|(?<=\$)\{/gu, (found) =>
    found
      .split('')
      .map((unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
      .join(''),
  );
}

/** A command with the JSON as its last argument. */
export function withJsonArgument(command: string, { parts, secrets }: CommandJson): string {
  const word = parts.map((part, at) => (at % 2 === 0 ? shellWord(part) : `"${escaped(part)}"`)).join('');
  return [...escapeLines(secrets), `${command} ${word}`].join('\n');
}

/** A command that reads the JSON from its standard input. */
export function withJsonInput(command: string, { parts, secrets }: CommandJson): string {
  if (secrets.size === 0) return withInput(command, parts);
  const line = parts.map((part, at) => (at % 2 === 0 ? part.replace(/[\\$`]/g, '\\$&') : escaped(part)));
  return [...escapeLines(secrets), `${command} <<EOF`, line.join(''), 'EOF'].join('\n');
}

/** Empty while the user's variable is, so the command stops. */
function escaped(name: string): string {
  return `\${${name.toLowerCase()}:?}`;
}

/** A secret may hold quotes, backslashes and line ends, which would end or change the JSON string around it. */
function escapeLines(secrets: Secrets): string[] {
  return [...secrets.keys()].map((name) => `${name.toLowerCase()}=$(json_text "\${${name}:?}")`);
}
