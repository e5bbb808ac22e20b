import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { check } from '#core/check/check';
import { survive } from '#core/commands/survive';
import { decode } from '#server/files/decode';
import { runs } from '../../../tools/mocha/runs';

/** A cluster, and in which of the equal spellings it is written. */
interface Way {
  readonly zones: number;
  readonly hosts: number;
  readonly placementRules: boolean;
  /** Spaces for each level, and whether lists stand deeper than their key. */
  readonly indent: number;
  readonly deepLists: boolean;
  readonly quote: string;
  readonly yes: string;
  readonly no: string;
  /** Labels in braces, in lines of their own, or taken over from the first host of the zone. */
  readonly labels: 'flow' | 'block' | 'merged';
  readonly note: string;
}

const ways: fc.Arbitrary<Way> = fc.record({
  zones: fc.integer({ min: 2, max: 4 }),
  hosts: fc.integer({ min: 1, max: 3 }),
  placementRules: fc.boolean(),
  indent: fc.integer({ min: 2, max: 5 }),
  deepLists: fc.boolean(),
  quote: fc.constantFrom('', '"', "'"),
  yes: fc.constantFrom('true', 'True', 'TRUE'),
  no: fc.constantFrom('false', 'False', 'FALSE'),
  labels: fc.constantFrom('flow', 'block', 'merged'),
  note: fc.constantFrom('', ' ', ' # 说明：默认值', '\t# note', '  '),
});

const clean = {
  indent: 2,
  deepLists: true,
  quote: '',
  yes: 'true',
  no: 'false',
  labels: 'flow',
  note: '',
} as const;

function write(way: Way): string {
  const { zones, hosts, indent, deepLists, quote, note } = way;
  const level = (count: number) => ' '.repeat(indent * count);
  const text = (value: string) => `${quote}${value}${quote}`;
  const dash = `${deepLists ? level(1) : ''}-${' '.repeat(indent - 1)}`;
  const inner = ' '.repeat(dash.length);
  const range = (count: number) => Array.from({ length: count }, (_, index) => index + 1);
  const labels = (zone: number, host: number): readonly string[] => {
    const own = `host: ${text(`z${zone}h${host}`)}`;
    const deep = `${inner}${level(1)}`;
    if (way.labels === 'flow') return [`${deep}server.labels: { zone: ${text(`z${zone}`)}, ${own} }`];
    const isMerged = way.labels === 'merged';
    const shared = isMerged && host > 1 ? `<<: *zone${zone}` : `zone: ${text(`z${zone}`)}`;
    const head = isMerged && host === 1 ? `server.labels: &zone${zone}` : 'server.labels:';
    return [`${deep}${head}`, `${deep}${level(1)}${shared}`, `${deep}${level(1)}${own}`];
  };
  const lines = [
    '# 生产集群',
    'server_configs:',
    `${level(1)}pd:`,
    `${level(2)}replication.location-labels: [${text('zone')}, ${text('host')}]${note}`,
    `${level(2)}replication.enable-placement-rules: ${way.placementRules ? way.yes : way.no}${note}`,
    'pd_servers:',
    ...range(3).map(
      (member) => `${dash}host: ${text(`10.0.${Math.min(member, zones)}.${100 + member}`)}${note}`,
    ),
    'tikv_servers:',
    ...range(zones).flatMap((zone) =>
      range(hosts).flatMap((host) => [
        `${dash}host: ${text(`10.0.${zone}.${host}`)}`,
        `${inner}port: 20161${note}`,
        `${inner}config:`,
        ...labels(zone, host),
      ]),
    ),
  ];
  return `${lines.join('\n')}\n`;
}

/** What editors and shells make of the same text. */
const savings: Readonly<Record<string, (text: string) => Uint8Array>> = {
  plain: (text) => Buffer.from(text),
  'with CRLF': (text) => Buffer.from(text.replaceAll('\n', '\r\n')),
  'with a byte order mark': (text) => Buffer.from(`\ufeff${text}`),
  'in UTF-16': (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  'in UTF-16, big end first': (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
  'without a last line end': (text) => Buffer.from(text.trimEnd()),
  'with blank lines': (text) => Buffer.from(`\n${text.replaceAll(/^(?=\w)/gm, '  \n')}\n\n`),
};

interface Slip {
  /** In which lines it is made. */
  readonly where: RegExp;
  readonly change: (line: string) => string;
  /** The finding that names it. */
  readonly code: string;
}

const port = /\bport: /;

const slips: Readonly<Record<string, Slip>> = {
  'a full-width colon': { where: port, change: (line) => line.replace(': ', '：'), code: 'yaml/full-width' },
  'a no-break space': {
    where: port,
    change: (line) => line.replace(': ', ':\u00a0'),
    code: 'yaml/full-width',
  },
  'wide spaces before the key': {
    where: port,
    change: (line) => line.replace(/^ {2}/, '\u3000\u3000'),
    code: 'yaml/full-width',
  },
  'full-width quotes': {
    where: /\bhost: \d/,
    change: (line) => line.replace(/[\d.]+$/, '“$&”'),
    code: 'yaml/full-width',
  },
  'a number in quotes': {
    where: port,
    change: (line) => line.replace(/\d+/, '"$&"'),
    code: 'tiup/wrong-type',
  },
  'no space behind the colon': {
    where: port,
    change: (line) => line.replace(': ', ':'),
    code: 'yaml/syntax',
  },
};

interface Answer {
  readonly findings: readonly { readonly code: string; readonly line: number; readonly message: string }[];
  readonly survives: unknown;
}

function answer(bytes: Uint8Array): Answer {
  const files = [{ path: 'topology.yaml', text: decode(bytes) }];
  const [file] = check(files, { language: 'en' }).files;
  const survived = survive(files, { language: 'en' });
  assert.ok(survived.ok);
  return {
    findings: (file?.findings ?? []).map(({ code, message, range }) => ({
      code,
      message,
      line: range.start.line,
    })),
    // Only that the file has errors may differ.
    survives: {
      ...survived.result,
      warnings: undefined,
      errors: undefined,
      outcome: undefined,
      inputFiles: undefined,
    },
  };
}

const told = ({ findings }: Answer) => findings.map(({ code, message }) => `${code} ${message}`).sort();

describe('a topology as people save it', () => {
  for (const [how, save] of Object.entries(savings)) {
    it(`gives the same answers ${how}, however it is spelled`, () => {
      fc.assert(
        fc.property(ways, (way) => {
          const [own, usual] = [answer(save(write(way))), answer(Buffer.from(write({ ...way, ...clean })))];
          assert.deepEqual(told(own), told(usual));
          assert.deepEqual(own.survives, usual.survives);
        }),
        runs(8),
      );
    });
  }

  for (const [slip, { where, change, code }] of Object.entries(slips)) {
    it(`names ${slip} at its line, and answers as if it were fixed`, () => {
      fc.assert(
        fc.property(ways, fc.nat(), (way, chosen) => {
          const lines = write({ ...way, note: '', quote: '' }).split('\n');
          const places = lines.flatMap((line, index) => (where.test(line) ? [index] : []));
          const at = places[chosen % places.length] ?? 0;
          const slipped = lines.with(at, change(lines[at] ?? '')).join('\n');
          const [own, usual] = [answer(Buffer.from(slipped)), answer(Buffer.from(lines.join('\n')))];
          const cause = own.findings.filter((finding) => finding.code === code);
          assert.ok(cause.length > 0 && cause.every(({ line }) => line === at), JSON.stringify(own.findings));
          const others = own.findings.filter((finding) => finding.code !== code);
          assert.deepEqual(told({ ...own, findings: others }), told(usual));
          assert.deepEqual(own.survives, usual.survives);
        }),
        runs(8),
      );
    });
  }
});
