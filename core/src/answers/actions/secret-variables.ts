/** Prints JSON and YAML for a command, with a shell variable in place of each secret. */

import { type Secret, secretsIn } from '../../base/secrets/in-tree';
import type { Span } from '../../base/secrets/patterns/span';
import { quotedInFlow } from '../../base/text/edit/copy-yaml';
import type { Json } from '../../base/text/json/value';
import { parseFile } from '../../base/text/parse';
import type { YamlNode } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import { shellWord, variableName, withInput } from './shell';

/** Secret values by the names of their shell variables. */
export type Secrets = ReadonlyMap<string, string>;

/** The delimiter around a variable's name. JSON and `quotedInFlow` never write this character unescaped. */
const mark = '\0';

/** The secret variables of one command. Each is named after its secret's path: `ORDERS_TIKV_ENV_DB_PASSWORD`. */
export class SecretVariables {
  readonly secrets = new Map<string, string>();
  /** The shell lines that escape each secret for the string that contains it. */
  private readonly escapes = new Set<string>();
  /** The variable name of each secret, keyed by the secret's path below its owner and by its value. */
  private readonly names = new Map<string, string>();

  /** A rollback passes the secrets of the step that it undoes as `newer`. Other secrets then get the prefix `OLD_`. */
  constructor(private readonly newer?: Secrets) {}

  /** Returns a value as JSON, for `asArgument` or `asInput`. `owner` is the prefix of the variable names. */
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
    // A secret that aliases repeat is named after its first occurrence.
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
   * Returns the scalar in double quotes, which JSON and YAML read alike. If the secret's position in the scalar is
   * uncertain, as in a shell script, one variable replaces the whole scalar. Otherwise the user would not know what
   * to set.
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

  /** Returns the variable name for a secret. Nodes with the same secret at the same key share the first node's variable. */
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
   * Returns the name of a variable that holds the JSON-escaped secret. That variable is empty if the user's variable
   * is empty, so the command stops. A TOML string inside a JSON string is escaped twice.
   */
  private escaped(name: string, isTwice: boolean): string {
    const once = `$(json_text "\${${name}:?}")`;
    const own = `${name.toLowerCase()}${isTwice ? '__quoted' : ''}`;
    this.escapes.add(`${own}=${isTwice ? `$(json_text "${once}")` : once}`);
    return own;
  }
}

/** Escapes invisible characters, which the output would drop, and the brace of `${`, which would look like a variable. */
function printable(json: string): string {
  return json.replace(/[\p{Cc}\p{Cf}\u2028\u2029]|(?<=\$)\{/gu, (found) =>
    found
      .split('')
      .map((unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
      .join(''),
  );
}
