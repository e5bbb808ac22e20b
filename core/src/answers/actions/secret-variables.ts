/** JSON and YAML for a command, with a shell variable in place of each secret. */

import { type Secret, secretsIn } from '../../base/secrets/in-tree';
import type { Span } from '../../base/secrets/patterns/span';
import { quotedInFlow } from '../../base/text/edit/copy-yaml';
import type { Json } from '../../base/text/json/value';
import { parseFile } from '../../base/text/parse';
import type { YamlNode } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import { shellWord, variableName, withInput } from './shell';

/** Secrets by the names of their variables. */
export type Secrets = ReadonlyMap<string, string>;

/** Stands before and after the name of a variable. JSON and `quotedInFlow` never write this character as it is. */
const mark = '\0';

/** The variables of one command. Each is named after the place of its secret: `ORDERS_TIKV_ENV_DB_PASSWORD`. */
export class SecretVariables {
  readonly secrets = new Map<string, string>();
  /** The lines that escape each secret for the string that it stands in. */
  private readonly escapes = new Set<string>();
  /** The variable of each secret, by its path below its owner and its value. */
  private readonly names = new Map<string, string>();

  /** A rollback passes the secrets of the step that it takes back. Any other secret gets a name that starts with `OLD_`. */
  constructor(private readonly newer?: Secrets) {}

  /** Returns a value as JSON, for `asArgument` or `asInput`. `owner` starts the names of its variables. */
  json(owner: string, value: Json): string {
    const text = JSON.stringify(value);
    let [result, at] = ['', 0];
    for (const secret of secretsIn(parseFile('value.json', text).documents[0]?.root)) {
      const { from, to } = absolute(secret.scalar);
      result += printable(text.slice(at, from)) + this.quoted(owner, secret);
      at = to;
    }
    return result + printable(text.slice(at));
  }

  /** Returns a node as one line of YAML, for `asInput`. */
  yaml(owner: string, node: YamlNode | undefined): string {
    // A secret behind an alias is named after its first place.
    const secrets = new Map(
      secretsIn(node)
        .toReversed()
        .map((secret) => [secret.scalar, secret]),
    );
    return quotedInFlow(node, (scalar) => {
      const secret = secrets.get(scalar);
      return secret && this.quoted(owner, secret);
    });
  }

  /** Returns a command with the text as its last argument. */
  asArgument(command: string, text: string): string {
    const word = text.split(mark).map((part, at) => (at % 2 === 0 ? shellWord(part) : `"\${${part}:?}"`));
    return [...this.escapes, `${command} ${word.join('')}`].join('\n');
  }

  /** Returns a command that reads these lines from its standard input. */
  asInput(command: string, lines: readonly string[]): string {
    if (this.secrets.size === 0) return withInput(command, lines);
    const parts = lines
      .join('\n')
      .split(mark)
      .map((part, at) => (at % 2 === 0 ? part.replace(/[\\$`]/g, '\\$&') : `\${${part}:?}`));
    return [...this.escapes, `${command} <<EOF`, parts.join(''), 'EOF'].join('\n');
  }

  /**
   * Returns the scalar in double quotes, which JSON and YAML read alike. Where it is not certain which part of it is the secret, as
   * in a shell script, one variable stands for all of it. Otherwise the user would not know what to set.
   */
  private quoted(owner: string, { scalar: { text }, spans, path }: Secret): string {
    const whole: Span = { from: 0, to: text.length, path: [], isExact: true };
    const literal = (from: number, to?: number) =>
      printable(JSON.stringify(text.slice(from, to)).slice(1, -1));
    let [result, at] = ['', 0];
    for (const span of spans.every(({ isExact }) => isExact) ? spans : [whole]) {
      const name = this.nameOf(owner, [...path, ...span.path], text.slice(span.from, span.to));
      result += literal(at, span.from) + mark + this.escaped(name, span.isEscaped === true) + mark;
      at = span.to;
    }
    return `"${result}${literal(at)}"`;
  }

  /** Nodes that have the same secret at the same key share the variable of the first. */
  private nameOf(owner: string, path: readonly string[], secret: string): string {
    const steps = path.filter((key) => key !== 'spec' && key !== 'template');
    const identity = JSON.stringify([steps, secret]);
    const place = variableName([owner, ...steps].join('_'));
    const same = [...(this.newer ?? [])].flatMap(([name, value]) => (value === secret ? [name] : []));
    let name = this.names.get(identity) ?? (same.includes(place) ? place : same[0]);
    if (name === undefined) {
      const first = this.newer === undefined ? place : `OLD_${place}`;
      name = first;
      for (let count = 2; this.secrets.has(name); count++) name = `${first}_${count}`;
    }
    this.names.set(identity, name);
    this.secrets.set(name, secret);
    return name;
  }

  /**
   * Returns the variable that holds the secret as JSON spells it. It is empty while the user's variable is, so the command stops.
   * A string of TOML within a string of JSON is escaped twice.
   */
  private escaped(name: string, isTwice: boolean): string {
    const once = `$(json_text "\${${name}:?}")`;
    const own = `${name.toLowerCase()}${isTwice ? '__quoted' : ''}`;
    this.escapes.add(`${own}=${isTwice ? `$(json_text "${once}")` : once}`);
    return own;
  }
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
