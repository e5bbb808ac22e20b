/** Encodes the value of one column as TiDB does. Source: pingcap/tidb, pkg/util/rowcodec, pkg/util/codec and pkg/types. */

import {
  type Bytes,
  bitsOfDouble,
  byte,
  eightBytes,
  fromHex,
  littleEndian,
  padded,
  signBit,
  sortable,
  textOf,
  utf8Of,
  varint,
} from './bytes';

export interface RowCell {
  readonly inRow: Bytes;
  /** Returns the form in a key. `prefix` is the number of indexed characters, or 0 for all. */
  readonly inKey: (prefix: number) => Bytes;
}

export interface Codec {
  /** Returns undefined for a value that does not fit the type. */
  readonly encode: (value: Bytes) => RowCell | undefined;
  readonly isInteger?: true;
  /** True if a value may have any bytes, and need not be UTF-8. */
  readonly isBinary?: boolean;
  /** What the form in a key loses, so that TiDB must store it beside the key. */
  readonly loses?: 'case' | 'spaces' | undefined;
}

/** Returns the codec for a `Column.type`, or undefined if the type is not supported. */
export function codecOf(type: string, tableCollation: string): Codec | undefined {
  const [words = '', ...args] = type.split('\n');
  const [name = ''] = words.split(' ');
  if (/^(?:(?:TINY|SMALL|MEDIUM|BIG)?INT\d?|INTEGER|BOOL(?:EAN)?|SERIAL|YEAR)$/.test(name)) {
    const isSigned = !/UNSIGNED|SERIAL/.test(words);
    return {
      isInteger: true,
      encode: (value) => (/^[-+]?\d{1,20}$/.test(value) ? integer(BigInt(value), isSigned) : undefined),
    };
  }
  if (/^(?:N?(?:VAR)?CHAR(?:ACTER)?|(?:TINY|MEDIUM|LONG)?TEXT)$/.test(name))
    return textCodec(name, /COLLATE (\w+)/.exec(words)?.[1] ?? tableCollation);
  if (/^(?:(?:VAR)?BINARY|(?:TINY|MEDIUM|LONG)?BLOB)$/.test(name)) return { encode: binary, isBinary: true };
  if (/^(?:DECIMAL|NUMERIC|DEC|FIXED)$/.test(name)) {
    const [precision = 10, scale = 0] = args.map(Number);
    return precision <= 65 && scale <= precision
      ? { encode: (value) => decimal(value, precision, scale) }
      : undefined;
  }
  const members = new Map(args.map((member, index) => [member.toLowerCase(), BigInt(index + 1)]));
  const numberOf = (member: Bytes) => members.get(textOf(member).toLowerCase()) ?? 0n;
  const encoders: Readonly<Record<string, Codec['encode']>> = {
    DATE: dateTime,
    DATETIME: dateTime,
    TIMESTAMP: dateTime,
    TIME: duration,
    FLOAT: (value) => double(Math.fround(Number(value || undefined))),
    DOUBLE: (value) => double(Number(value || undefined)),
    REAL: (value) => double(Number(value || undefined)),
    ENUM: (value) => integer(numberOf(value)),
    SET: (value) =>
      integer(value.split(',').reduce((bits, member) => bits | (1n << (numberOf(member) - 1n)), 0n)),
    BIT: (value) =>
      integer(
        /^(?:\d{1,20}|0x[\da-f]{1,16})$/i.test(value)
          ? BigInt(value)
          : [...value.slice(0, 8)].reduce((bits, one) => (bits << 8n) | BigInt(one.charCodeAt(0)), 0n),
      ),
    JSON: json,
  };
  const encode = encoders[name];
  return encode && { encode, isBinary: name === 'BIT' };
}

function integer(value: bigint, isSigned = false): RowCell {
  const number = Number(value);
  const span = isSigned ? 2 * Math.max(number, -number - 1) : number;
  return {
    inRow:
      span < 2 ** 32
        ? littleEndian(number, span < 256 ? 1 : span < 65_536 ? 2 : 4)
        : eightBytes(value, 'little'),
    inKey: () => (isSigned ? `\x03${sortable(value)}` : `\x04${eightBytes(value)}`),
  };
}

const flagged = (flag: number, inRow: Bytes): RowCell => ({ inRow, inKey: () => byte(flag) + inRow });

function double(value: number): RowCell | undefined {
  const bits = bitsOfDouble(value);
  return Number.isFinite(value) ? flagged(5, eightBytes(value < 0 ? ~bits : bits | signBit)) : undefined;
}

function dateTime(value: Bytes): RowCell | undefined {
  const parts = /^(\d{4})[-/](\d\d?)[-/](\d\d?)(?:[ T](\d\d?):(\d\d)(?::(\d\d)(\.\d+)?)?)?/.exec(value);
  if (parts === null) return undefined;
  const part = (index: number) => Number(parts[index] ?? 0);
  const seconds = ((((part(1) * 13 + part(2)) * 32 + part(3)) * 32 + part(4)) * 64 + part(5)) * 64 + part(6);
  return integer((BigInt(seconds) << 24n) | BigInt(Math.round(part(7) * 1e6)));
}

function duration(value: Bytes): RowCell | undefined {
  const [, sign, hours, minutes, seconds] = /^(-?)(\d{1,3}):(\d\d):(\d\d(?:\.\d+)?)$/.exec(value) ?? [];
  const micros = Math.round((Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds)) * 1e6);
  return hours === undefined ? undefined : integer(BigInt(micros) * (sign ? -1000n : 1000n), true);
}

/** Packs each nine digits into four bytes, counted outwards from the point, as MySQL does. */
function decimal(value: Bytes, precision: number, scale: number): RowCell | undefined {
  const [all, sign, whole = '', fraction = ''] = /^([-+]?)(\d{0,65})(?:[.,](\d*))?$/.exec(value) ?? [];
  if (!all) return undefined;
  const wholeDigits = whole.replace(/^0+/, '').padStart(precision - scale, '0');
  const digits = wholeDigits + fraction.padEnd(scale, '0').slice(0, scale);
  let bytes = '';
  for (let from = 0, to = wholeDigits.length % 9; from < digits.length; from = to, to += 9) {
    const group = digits.slice(from, to);
    for (let at = Math.min(4, Math.ceil(group.length / 2)) - 1; at >= 0; at--)
      bytes += byte(
        ((Number(group) >> (8 * at)) & 255) ^ (sign === '-' ? 255 : 0) ^ (bytes === '' ? 128 : 0),
      );
  }
  return flagged(6, byte(precision, scale) + bytes);
}

function binary(value: Bytes): RowCell {
  const inRow = /^0x[\da-f]*$/i.test(value) ? fromHex(value.slice(2)) : value;
  return { inRow, inKey: (prefix) => `\x01${padded(inRow.slice(0, prefix || undefined))}` };
}

/** Without a collation, TiDB uses `utf8mb4_bin`. Every `_ci` collation is treated as `_general_ci`. */
function textCodec(name: string, collation: string): Codec {
  const ignoresCase = collation.endsWith('_CI');
  const keepsSpaces = !name.includes('VARCHAR') || collation.endsWith('0900_BIN');
  const isFixed = /^N?CHAR/.test(name);
  return {
    loses: ignoresCase ? 'case' : keepsSpaces ? undefined : 'spaces',
    encode: (value) => {
      const text = textOf(value);
      const inKey = (prefix: number) => {
        const indexed = text.slice(0, prefix || undefined).trimEnd();
        return `\x01${padded(ignoresCase ? weightsOf(indexed.toUpperCase()) : utf8Of(indexed))}`;
      };
      return { inRow: utf8Of(isFixed ? text.trimEnd() : text), inKey };
    },
  };
}

function weightsOf(text: string): Bytes {
  let weights = '';
  for (let at = 0; at < text.length; at++)
    weights += byte(text.charCodeAt(at) >> 8, text.charCodeAt(at) & 255);
  return weights;
}

function json(value: Bytes): RowCell | undefined {
  try {
    return flagged(10, binaryJson(JSON.parse(textOf(value))).join(''));
  } catch {
    // The parser's error quotes the value, so it must not be passed on.
    return undefined;
  }
}

function binaryJson(value: unknown): [type: Bytes, body: Bytes] {
  if (typeof value === 'string') {
    const bytes = utf8Of(value);
    return ['\x0c', varint(bytes.length) + bytes];
  }
  if (typeof value === 'number')
    return Number.isInteger(value)
      ? ['\x09', eightBytes(BigInt(value), 'little')]
      : ['\x0b', eightBytes(bitsOfDouble(value), 'little')];
  if (typeof value !== 'object' || value === null) return ['\x04', byte(value === null ? 0 : value ? 1 : 2)];
  const isArray = Array.isArray(value);
  const pairs = isArray ? [] : Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  const items: readonly unknown[] = isArray ? value : pairs.map(([, item]) => item);
  let [table, contents] = ['', ''];
  const offset = () => littleEndian(8 + 6 * pairs.length + 5 * items.length + contents.length, 4);
  for (const key of pairs.map(([name]) => utf8Of(name))) {
    table += offset() + littleEndian(key.length, 2);
    contents += key;
  }
  for (const [type, body] of items.map(binaryJson)) {
    // A literal stands in the table, in place of its offset.
    table += type + (type === '\x04' ? body.padEnd(4, '\0') : offset());
    if (type !== '\x04') contents += body;
  }
  return [isArray ? '\x03' : '\x01', littleEndian(items.length, 4) + offset() + table + contents];
}
