/** Builds TiUP topologies for tests. */

/** An item of a `*_servers` list: its host, alone or with further lines from `serverAt`. */
type Server = string;

/** What an example changes in a topology of three PD, two TiDB and three TiKV on three machines. */
interface Parts {
  readonly version?: string;
  /** The items of `replication.location-labels`, which is then PD's first setting. */
  readonly levels?: string;
  /** Lines of `server_configs`. Empty lines are left out. */
  readonly pdConfig?: readonly string[];
  readonly tikvConfig?: readonly string[];
  /** An empty list leaves its section out. */
  readonly pd?: readonly Server[];
  readonly tidb?: readonly Server[];
  readonly tikv?: readonly Server[];
  readonly tiflash?: readonly Server[];
}

export const hosts = ['10.0.1.1', '10.0.2.1', '10.0.3.1'] as const;

export function exampleTopology(parts: Parts = {}): string {
  const { version, levels, pdConfig = [], tikvConfig = [] } = parts;
  const { pd = hosts, tidb = hosts.slice(0, 2), tikv = hosts, tiflash = [] } = parts;
  const locationLabels = levels === undefined ? '' : `replication.location-labels: [${levels}]`;
  const configs = [block('pd', [locationLabels, ...pdConfig]), block('tikv', tikvConfig)];
  const head = [
    version === undefined ? '' : `# regionwise: version=${version}`,
    block('server_configs', configs),
  ];
  const top = linesOf(head, '\n');
  return (top && `${top}\n`) + sections({ pd, tidb, tikv, tiflash });
}

/** Lists of servers, each by its name without `_servers`. */
export function sections(lists: Readonly<Record<string, readonly Server[]>>): string {
  return Object.entries(lists)
    .filter(([, servers]) => servers.length > 0)
    .map(
      ([name, servers]) =>
        `${block(
          `${name}_servers`,
          servers.map((item) => `- host: ${item}`),
        )}\n`,
    )
    .join('');
}

export function serverAt(host: string, ...fields: readonly string[]): Server {
  return linesOf([host, ...fields], '\n  ');
}

/** The `config` field of a server. */
export function withConfig(...settings: readonly string[]): string {
  return block('config', settings);
}

/** The `config` field of a store with labels such as `zone: z1, host: h1`. */
export function withLabels(pairs: string, ...settings: readonly string[]): string {
  return withConfig(`server.labels: { ${pairs} }`, ...settings);
}

/** One store on each machine `10.0.<zone>.<machine>`. Both numbers count from 1. */
export function grid(labelsOf: (zone: number, machine: number) => string, zones = 3, machines = 1): Server[] {
  return upTo(zones).flatMap((zone) =>
    upTo(machines).map((machine) => serverAt(`10.0.${zone}.${machine}`, withLabels(labelsOf(zone, machine)))),
  );
}

export const byZone = (zone: number) => `zone: z${zone}`;

/** Three zones with so many machines each, one TiKV a machine. */
export function storesIn(machines: number, settings = ''): string {
  return `server_configs:
  pd:
    replication.location-labels: [zone]
${settings}${exampleTopology({ tikv: grid(byZone, 3, machines) })}`;
}

/** Two stores, on the ports 20160 and 20161, on each machine `10.0.<machine>.1`. */
export function twoPerMachine(
  fieldsOf: (machine: number, port: number) => readonly string[],
  machines = 3,
): Server[] {
  return upTo(machines).flatMap((machine) =>
    [20160, 20161].map((port) => serverAt(`10.0.${machine}.1`, ports(port), ...fieldsOf(machine, port))),
  );
}

/** The `port` and `status_port` of a TiKV. */
function ports(port: number): string {
  return `port: ${port}\nstatus_port: ${port + 20}`;
}

/** 1, 2, …, count. */
export function upTo(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index + 1);
}

/** A key with indented lines below it; empty if there are none. */
function block(key: string, texts: readonly string[]): string {
  const lines = linesOf(texts, '\n  ');
  return lines === '' ? '' : `${key}:\n  ${lines}`;
}

/** Joins the lines that are not empty. */
function linesOf(texts: readonly string[], separator: string): string {
  return texts
    .join('\n')
    .replace(/^\n+|\n+$/g, '')
    .replace(/\n+/g, separator);
}
