/** Prints JSON and YAML for a command, with a shell variable in place of each secret. */

import { hiddenValuesIn } from '../../base/secrets/in-commands';
import type { Secret } from '../../base/secrets/in-tree';
import type { SecretSpan } from '../../base/secrets/patterns/span';
import { copyInFlowQuoted } from '../../base/text/edit/copy-yaml';
import type { Json } from '../../base/text/json/value';
import { parseFile } from '../../base/text/parse';
import type { YamlNode } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import { shellWord, variableName, withHereDocument } from './shell';

/** Secret values by the names of their shell variables. */
export type Secrets = ReadonlyMap<string, string>;

/**
 * Marks both ends of a variable's name until the text is quoted for the shell. After a split at this character, the
 * parts with odd indexes are names. The printed JSON and YAML never contain it unescaped.
 */
const delimiter = '\0';

/**
 * The secret variables of one command. A name consists of the owner, such as a cluster or a node, and the keys that
 * lead to the secret: `ORDERS_TIKV_ENV_DB_PASSWORD`.
 */
export class SecretVariables {
  readonly secrets = new Map<string, string>();
  /** The shell lines that escape each secret for the string that contains it. */
  private readonly escapes = new Set<string>();
  /** The variable name of each secret, keyed by the secret's path below its owner and by its value. */
  private readonly names = new Map<string, string>();

  /**
   * `undoneSecrets` is set for a rollback, and has the secrets of the step that the rollback undoes. A secret that is
   * among them keeps its variable name. The name of any other secret gets the prefix `OLD_`.
   */
  constructor(private readonly undoneSecrets?: Secrets) {}

  /** Returns a value as JSON, for `asArgument` or `asInput`. `owner` is the prefix of the variable names. */
  json(owner: string, value: Json): string {
    const text = JSON.stringify(value);
    let [result, offset] = ['', 0];
    for (const secret of hiddenValuesIn(parseFile('value.json', text).documents[0]?.root)) {
      const { from, to } = absolute(secret.scalar);
      result += printable(text.slice(offset, from)) + this.quoted(owner, secret);
      offset = to;
    }
    return result + printable(text.slice(offset));
  }

  /** Returns a YAML node as one line, for `asInput`. */
  yaml(owner: string, node: YamlNode | undefined): string {
    const secrets = new Map(hiddenValuesIn(node).map((secret) => [secret.scalar, secret]));
    return copyInFlowQuoted(node, (scalar) => {
      const secret = secrets.get(scalar);
      return secret && this.quoted(owner, secret);
    });
  }

  /** Returns a command with the text as its last argument. */
  asArgument(command: string, text: string): string {
    const wordParts = text
      .split(delimiter)
      .map((part, index) => (index % 2 === 0 ? shellWord(part) : `"\${${part}:?}"`));
    return [...this.escapes, `${command} ${wordParts.join('')}`].join('\n');
  }

  /** Returns a command that reads these lines from its standard input. */
  asInput(command: string, lines: readonly string[]): string {
    if (this.secrets.size === 0) return withHereDocument(command, lines);
    const parts = lines
      .join('\n')
      .split(delimiter)
      .map((part, index) => (index % 2 === 0 ? part.replace(/[\\$`]/g, '\\$&') : `\${${part}:?}`));
    return [...this.escapes, `${command} <<EOF`, parts.join(''), 'EOF'].join('\n');
  }

  /**
   * Returns the scalar in double quotes, with a variable for each secret in it. The result is valid in JSON and YAML.
   * If a secret's bounds are uncertain, as in a shell script, one variable replaces the whole scalar, so that the user
   * knows exactly what to put into it.
   */
  private quoted(owner: string, { scalar: { text }, spans, path }: Secret): string {
    const whole: SecretSpan = { from: 0, to: text.length, path: [], isExact: true };
    const literal = (from: number, to?: number) =>
      printable(JSON.stringify(text.slice(from, to)).slice(1, -1));
    let [result, offset] = ['', 0];
    for (const span of spans.every(({ isExact }) => isExact) ? spans : [whole]) {
      const name = this.nameOf(owner, [...path, ...span.path], text.slice(span.from, span.to));
      result +=
        literal(offset, span.from) + delimiter + this.escaped(name, span.isEscaped === true) + delimiter;
      offset = span.to;
    }
    return `"${result}${literal(offset)}"`;
  }

  /**
   * Returns the variable name for a secret. Owners that have the same secret at the same path share the first owner's
   * variable.
   */
  private nameOf(owner: string, path: readonly string[], secret: string): string {
    const significantKeys = path.filter((key) => key !== 'spec' && key !== 'template');
    const identity = JSON.stringify([significantKeys, secret]);
    const nameFromPath = variableName([owner, ...significantKeys].join('_'));
    const namesInUndoneStep = [...(this.undoneSecrets ?? [])].flatMap(([name, value]) =>
      value === secret ? [name] : [],
    );
    let name =
      this.names.get(identity) ??
      (namesInUndoneStep.includes(nameFromPath) ? nameFromPath : namesInUndoneStep[0]);
    if (name === undefined) {
      const baseName = this.undoneSecrets === undefined ? nameFromPath : `OLD_${nameFromPath}`;
      name = baseName;
      for (let count = 2; this.secrets.has(name); count++) name = `${baseName}_${count}`;
    }
    this.names.set(identity, name);
    this.secrets.set(name, secret);
    return name;
  }

  /**
   * Adds a shell line that copies the variable `name`, JSON-escaped, into a helper variable, and returns the helper's
   * name. The helper is empty if `name` is empty, so the command stops at its `${helper:?}`. A secret in a TOML
   * string inside a JSON string is escaped twice.
   */
  private escaped(name: string, isEscapedTwice: boolean): string {
    const escapedOnce = `$(json_text "\${${name}:?}")`;
    const helperName = `${name.toLowerCase()}${isEscapedTwice ? '__quoted' : ''}`;
    this.escapes.add(`${helperName}=${isEscapedTwice ? `$(json_text "${escapedOnce}")` : escapedOnce}`);
    return helperName;
  }
}

/** Escapes invisible characters, because the output would drop them. Also escapes `${`, which looks like a variable. */
function printable(json: string): string {
  return json.replace(/[\p{Cc}\p{Cf}\u2028\u2029]|(?<=\$)\{/gu, (character) =>
    character
      .split('')
      .map((unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
      .join(''),
  );
}
