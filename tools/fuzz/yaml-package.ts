/** What the package `yaml` reads, printed like our own tree. */
import {
  CST,
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  parseAllDocuments,
  type Scalar,
  visit,
} from 'yaml';

const options = { prettyErrors: false, logLevel: 'silent', uniqueKeys: false, schema: 'failsafe' } as const;

/** Keys, values and where each of them stands; nothing where the package refuses the text, or all decoders would. */
export function answerOf(text: string, places = true): string | undefined {
  const documents = parseAllDocuments(text, options);
  // A text without a document comes as an empty list that carries the errors.
  const stream = 'empty' in documents ? documents.errors : [];
  if (stream.length > 0 || documents.some(({ errors }) => errors.length > 0)) return undefined;
  const printed = documents.map((document) => new Printer(document, text, places).print(document.contents));
  return printed.some((each) => each.includes(undecodable)) ? undefined : joined(printed);
}

/** Returns whether a text has a `? key` without a value. The package can overlook the text that follows such a key. */
export function hasKeyWithoutValue(text: string): boolean {
  if (!text.includes('?')) return false;
  let isFound = false;
  for (const document of parseAllDocuments(text, options))
    visit(document, {
      Map(_, { flow, items }) {
        isFound ||= !flow && items.some(({ value }) => value === null);
      },
    });
  return isFound;
}

/** Indents each line at which the package gives up on an open bracket, because that line is indented too little. */
export function deeperInBrackets(text: string): string {
  let offset = 0;
  for (const token of new Lexer().lex(text)) {
    if (token === CST.FLOW_END && text.slice(offset).trim() !== '')
      return deeperInBrackets(text.slice(0, offset) + ' '.repeat(40) + text.slice(offset));
    // These tokens are signals of the lexer, and stand for no text.
    if (![CST.DOCUMENT, CST.FLOW_END, CST.SCALAR].includes(token)) offset += token.length;
  }
  return text;
}

/** Of a document without a value only a mark is left. */
export function joined(documents: readonly string[]): string {
  return documents.filter((printed) => printed !== '∅').join('');
}

/**
 * Stands for what the standard allows and no decoder takes (a list or a map as a key, a merge of what is no map), and for a
 * quote that the package takes for closed, though it is half of an escaped one.
 */
const undecodable = '\u{10ffff}';

const closed = /^(?:"(?:[^"\\]|\\.)*"|'(?:[^']|'')*')$/s;

class Printer {
  constructor(
    private readonly document: Document,
    private readonly text: string,
    private readonly places: boolean,
  ) {}

  print(node: unknown): string {
    if (isAlias(node)) return `*${node.source}`;
    const name = (isScalar(node) || isMap(node) || isSeq(node)) && node.anchor ? `&${node.anchor} ` : '';
    if (isScalar(node)) return name + this.scalar(node);
    if (isSeq(node)) return `${name}[${node.items.map((item) => this.print(item)).join(', ')}]`;
    if (!isMap(node)) return '∅';
    return `${name}{${node.items.map(({ key, value }) => this.pair(key, value)).join(', ')}}`;
  }

  private scalar({ range, type, value }: Scalar): string {
    const [from = 0, to = 0] = range ?? [];
    if (type?.startsWith('QUOTE') && !closed.test(this.text.slice(from, to))) return undecodable;
    return from === to ? '∅' : this.word(value, from);
  }

  private word(value: unknown, from = 0): string {
    return `${JSON.stringify(value ?? '')}${this.places ? `@${from}` : ''}`;
  }

  private pair(key: unknown, value: unknown): string {
    const meant = this.follow(key);
    if (isMap(meant) || isSeq(meant)) return undecodable;
    if (isScalar(key) && key.value === '<<' && key.type === 'PLAIN' && !this.merges(value))
      return undecodable;
    // An alias as a key is the text that it stands for.
    const written = isAlias(key)
      ? this.word(isScalar(meant) ? meant.value : `*${key.source}`, key.range?.[0])
      : this.print(key);
    return `${written}: ${this.print(value)}`;
  }

  private follow(node: unknown): unknown {
    return isAlias(node) ? node.resolve(this.document) : node;
  }

  /** Whether a map can take the value in: a map, a list of maps, or an alias that leads nowhere, which is told as such. */
  private merges(value: unknown): boolean {
    const meant = this.follow(value);
    if (isAlias(value) && meant === undefined) return true;
    // What holds its own alias never ends.
    const end = isMap(meant) || isSeq(meant) ? (meant.range?.[1] ?? 0) : 0;
    if (isAlias(value) && (value.range?.[1] ?? 0) <= end) return false;
    return isSeq(meant) ? meant.items.every((item) => isMap(this.follow(item))) : isMap(meant);
  }
}
