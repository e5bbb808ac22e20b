/** Drawn files with a marked secret in every place that can hold one. */

import * as fc from 'fast-check';
import { Document, isCollection, isPair, isScalar, Scalar, visit } from 'yaml';

/** Each part of a secret between two signs has this, so that a part is found too. */
export const marked = /zq9/i;

const signs = ['#', ',', '@', '/', '"', "'", ' ', ':', '\\', '$', '`', '}', ']', '=', ' #', ': ', '%', '!'];
const styles: readonly Scalar.Type[] = [
  Scalar.PLAIN,
  Scalar.QUOTE_SINGLE,
  Scalar.QUOTE_DOUBLE,
  Scalar.BLOCK_LITERAL,
  Scalar.BLOCK_FOLDED,
];

/** The ways in which people note a password in a comment. */
const comments = [
  'password: Zq9old',
  'the password is Zq9a',
  "Zq9a is ann's pw",
  'ssh root/Zq9a',
  'login ann Zq9a',
  '密码：Zq9a',
  '口令是Zq9a',
];

/** Returns one of the choices. Each call draws anew. */
type Pick = <T>(choices: readonly T[]) => T;

export interface Planted {
  /** The same cluster before a change, and with other secrets. */
  readonly today: string;
  readonly wanted: string;
  /** With misspelt keys, and secrets where a rule has something to say about them. */
  readonly faulty: string;
  /** With a syntax error, and secrets that lack their quotes. */
  readonly broken: string;
}

/** The ways in which a secret is written into a value. */
function writers(pick: Pick) {
  const word = (without = '') => {
    const sign = () => pick(signs.filter((one) => ![...without].some((not) => one.includes(not))));
    return `Zq9a${sign()}Zq9b${sign()}Zq9c${pick([...'0123456789'])}`;
  };
  return {
    word,
    url: (scheme = 'https') => `${scheme}://ann:${word()}@example.com:9000`,
    parameter: () =>
      `https://example.com/hook?region=eu&${pick(['token', 'secret-access-key'])}=${word(' ')}`,
    dsn: () => `ann:${word()}@${pick(['', 'tcp'])}(10.0.0.1:4000)/`,
    toml: () => pick([JSON.stringify(word()), `'${word("'")}'`, `"""\n${word('"\\')}"""`]),
    sql: () => `CREATE USER ann IDENTIFIED BY '${word().replace(/['\\]/g, '$&$&')}';`,
    script: () => `mysql -u root ${pick(['-p', '--password='])}'${word("'")}' -h db\necho done\n`,
    args: () => pick([['--password', word()], [`--db.password=${word()}`], ['-u', 'root', `-p${word()}`]]),
    misspelt: () =>
      pick(['pasword', 'passwrod', 'grafana_pwd', 'Password', 'secert', 'acces_key', 'api-key']),
  };
}

type Stage = 'today' | 'wanted' | 'faulty';

function topology(pick: Pick, stage: Stage): object {
  const { word, url, parameter, args, misspelt } = writers(pick);
  const ifFaulty = (more: object) => (stage === 'faulty' ? more : {});
  const hosts = (first: number, count: number) =>
    Array.from({ length: count }, (_, at) => ({ host: `10.0.0.${first + at}` }));
  const shared = word();
  const grafana = (host: string) => ({
    host,
    ...ifFaulty({ shared, [misspelt()]: word(), port: url() }),
    password: shared,
    config: { 'smtp.password': word(), 'database.url': url('mysql'), 'security.secret_key': shared },
  });
  const prometheus = (host: string) => ({
    host,
    additional_args: args(),
    remote_config: {
      remote_write: [
        { url: url(), authorization: { type: 'Bearer', credentials: word() } },
        { url: parameter(), basic_auth: { username: 'ann', password: word() } },
        { url: 'https://example.com', headers: { Authorization: `Basic ${word()}` } },
      ],
    },
  });
  const added = stage === 'wanted' ? ['10.0.0.9'] : [];
  return {
    server_configs: {
      pd: { 'pd-server.metric-storage': url(), ...ifFaulty({ 'schedule.leader-schedule-limit': url() }) },
      tidb: ifFaulty({ 'disaggregated-tiflash': true }),
      tikv: ifFaulty({ 'backup.s3': { secret_access_key: word() }, [misspelt()]: word() }),
      tiflash: ifFaulty({
        'storage.s3.endpoint': url('s3'),
        'storage.s3.bucket': 'b',
        'storage.s3.root': '/r',
        'storage.s3.access_key_id': pick([word(), [word()], 'Zq9inBraces']),
        'storage.s3.secret-access-key': word(),
        'storage.s3.acces_key_id': word(),
      }),
    },
    pd_servers: hosts(1, 3),
    tidb_servers: hosts(1, 2),
    tikv_servers: hosts(4, 3),
    ...ifFaulty({
      tiflash_servers: [
        {
          host: '10.0.0.7',
          config: { 'flash.disaggregated_mode': 'tiflash_write', 'storage.s3.secret_access_key': word() },
          'storage.s3.secret_access_key': word(),
        },
      ],
    }),
    monitoring_servers: ['10.0.0.8', ...added].map(prometheus),
    grafana_servers: ['10.0.0.8', ...added].map(grafana),
  };
}

function manifests(pick: Pick, stage: Stage): object[] {
  const { word, url, dsn, toml, sql, script, args, misspelt } = writers(pick);
  const ifFaulty = (more: object) => (stage === 'faulty' ? more : {});
  const component = (name: string, storage?: string) => ({
    baseImage: `pingcap/${name}`,
    replicas: 3,
    ...(storage && { requests: { storage } }),
    config: {},
  });
  const shared = word();
  const exporter = {
    name: 'exporter',
    image: `prom/mysqld-exporter:${stage}`,
    command: ['sh', '-c', script()],
    args: args(),
    env: [
      { name: 'DATA_SOURCE_NAME', value: dsn() },
      { value: shared, name: 'MYSQL_PWD' },
      { name: 'PGPASSWORD', value: shared },
      { name: 'INIT', value: sql() },
      { name: 'SETTINGS', value: JSON.stringify({ db: { password: word() } }) },
      { name: 'SIGNING_KEY', value: word(), ...ifFaulty({ valueFrom: {} }) },
    ],
  };
  const config = [
    `# password = "${word('"')}"`,
    ...(stage === 'faulty' ? [`${misspelt()} = ${toml()}`, pick(['', `password = ${word()}`])] : []),
    `${stage === 'faulty' ? 'no-such-key = 1 ' : ''}# ${pick(comments)}`,
    '[security.encryption.master-key]',
    'type = "kms"',
    // Another master key would make the change a procedure of its own.
    'key-id = "Zq9key"',
    `endpoint = "https://ann:Zq9a@kms.example.com"`,
    ...(stage === 'faulty'
      ? [`s3 = { endpoint = ${JSON.stringify(url())}, secret-access-key = ${toml()} }`]
      : []),
    '[storage.block-cache]',
    `capacity = "${stage === 'today' ? 8 : 9}GB"`,
    '',
  ].join('\n');
  const head = (kind: string) => ({
    apiVersion: kind === 'Secret' ? 'v1' : 'pingcap.com/v1alpha1',
    kind,
    metadata: { name: 'orders', namespace: 'shop' },
  });
  const spec = {
    version: 'v8.5.2',
    pd: {
      ...component('pd', '20Gi'),
      ...ifFaulty({ config: { [misspelt()]: word() }, env: { TOKEN: word() } }),
    },
    tikv: { ...component('tikv', '500Gi'), config, ...ifFaulty({ [misspelt()]: word() }) },
    tidb: { ...component('tidb'), additionalContainers: [exporter] },
  };
  const monitor = {
    clusters: [{ name: 'orders' }],
    grafana: { password: word(), envs: { GF_SMTP_PASSWORD: word() } },
  };
  return [
    {
      ...head('TidbCluster'),
      spec,
      ...ifFaulty({ tiproxy: { replicas: 1, env: [{ name: 'TOKEN', value: word() }] } }),
    },
    ...(stage === 'wanted' ? [{ ...head('TidbMonitor'), spec: monitor }] : []),
    { ...head('Secret'), stringData: { root: word() } },
  ];
}

/** Writes each secret in a drawn style, some collections in flow style, and secrets into comments. A secret that comes again is an alias. */
function written(value: object, pick: Pick): string {
  const document = new Document(value, { aliasDuplicateObjects: false });
  const seen = new Map<unknown, Scalar>();
  visit(document, {
    Collection: (_, node, path) => {
      node.flow = path.length > 3 && pick([true, false, false, false]);
    },
    Scalar: (key, node, path) => {
      const isInBlock = !path.some((parent) => isCollection(parent) && parent.flow);
      if (key === 'value' && isInBlock && pick([true, false])) node.comment = ` ${pick(comments)}`;
      if (key === 'key' || !marked.test(String(node.value))) return undefined;
      const first = seen.get(node.value);
      if (first !== undefined) return document.createAlias(first);
      seen.set(node.value, node);
      node.type = node.value === 'Zq9inBraces' ? Scalar.PLAIN : pick(styles);
      const pair = path.at(-1);
      if (isPair(pair) && isScalar(pair.key) && pick([true, false, false, false]))
        pair.key.commentBefore = ` ${pick(comments)}`;
      return undefined;
    },
  });
  return document.toString({ lineWidth: pick([0, 60]) }).replace(/(?<=: )Zq9inBraces/, '{$&}');
}

function plant(pick: Pick, documents: (stage: Stage) => object[]): Planted {
  const { word } = writers(pick);
  const text = (stage: Stage) =>
    `# regionwise: version=v8.5.2\n${documents(stage)
      .map((one) => written(one, pick))
      .join('---\n')}`;
  const start = pick(['', '"', "'", '*', '@', '[', '{', '%', '|', '`']);
  const unquoted = `\nglobal:\n${pick(['  ', '\t'])}password${pick([': ', ':', '：'])}${start}${word()}\n  a: b: c\n`;
  const faulty = text('faulty');
  return {
    today: text('today'),
    wanted: text('wanted'),
    faulty,
    broken: faulty.replace('\n', () => unquoted),
  };
}

/** Returns a fixed example and drawn files. The choices of each come from one seed. */
function drawn(documents: (pick: Pick, stage: Stage) => object[]) {
  const filesOf = (seed: number): Planted => {
    const numbers = fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 4000 });
    const pick: Pick = (choices) =>
      choices[(numbers.pop() ?? 0) % choices.length] as (typeof choices)[number];
    return plant(pick, (stage) => documents(pick, stage));
  };
  return { example: () => filesOf(1), files: fc.noShrink(fc.integer()).map(filesOf) };
}

export const planted = {
  TiUP: drawn((pick, stage) => [topology(pick, stage)]),
  Kubernetes: drawn(manifests),
};
