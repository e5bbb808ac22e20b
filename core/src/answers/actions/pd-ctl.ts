/** Builds the pd-ctl and curl commands that reach PD: through TiUP, or inside PD's Pod, whose image has pd-ctl. */

import { atLeast } from '../../base/facts/versions';
import type { ClusterAccess } from './action';
import { accessForPod, pdPodName, podAddressWord, scopeFlags } from './pods';
import { hostPort, shellWord, withHereDocument, wordOrVariable } from './shell';

/** Returns the flags for the client certificate. Sources: TiUP's `pkg/cluster/spec`, TiDB Operator's mounts for PD. */
export function tlsFlags({ platform, cluster, hasTls }: ClusterAccess): string {
  if (hasTls !== true) return '';
  if (platform === 'kubernetes')
    return ' --cacert /var/lib/pd-tls/ca.crt --cert /var/lib/pd-tls/tls.crt --key /var/lib/pd-tls/tls.key';
  const folder = `"\${TIUP_HOME:-$HOME/.tiup}"/storage/cluster/clusters/${wordOrVariable('CLUSTER', cluster)}/tls`;
  return ` --cacert ${folder}/ca.crt --cert ${folder}/client.crt --key ${folder}/client.pem`;
}

/** The port that pd-ctl assumes. Only a PDGroup of TiDB Operator 2 can give a Pod another one. */
export const usualPdPort = 2379;

export function pdUrl({ platform, pdAddress = '', pdPort = usualPdPort, hasTls }: ClusterAccess): string {
  return `${hasTls ? 'https' : 'http'}://${platform === 'kubernetes' ? `127.0.0.1:${pdPort}` : wordOrVariable('PD', hostPort(pdAddress))}`;
}

/** Returns the prefix that runs a command inside PD's Pod. `flags` are for `kubectl exec`. */
export function execInPdPod(access: ClusterAccess, flags = ''): string {
  const scope = scopeFlags(accessForPod(access, access.pdAddress));
  return `kubectl exec${flags} ${scope} ${wordOrVariable('PD', pdPodName(access))} --`;
}

/**
 * Returns a function that turns a subcommand such as `store` into a full pd-ctl command line. Scripts use `pdCommand`
 * instead, because a bare pd-ctl would read the rest of a piped script as arguments.
 */
export function pdCtlOf(access: ClusterAccess): (command: string) => string {
  const connectionFlags = ` -u ${pdUrl(access)}${tlsFlags(access)}`;
  const program =
    access.platform === 'kubernetes'
      ? `${execInPdPod(access)} /pd-ctl${access.hasTls || access.pdPort ? connectionFlags : ''}`
      : `tiup ctl:${wordOrVariable('VERSION', access.version)} pd${connectionFlags}`;
  return (command) => `${program} ${command}`;
}

/**
 * Returns a call of the shell function `pd`, a wrapper of pd-ctl that `setup.ts` defines. The call fails if PD
 * refuses or is unreachable.
 */
export function pdCommand(command: string): string {
  return `pd ${command}`;
}

/** Returns the path of a temporary file where pd-ctl runs, and the command that writes its standard input there. */
function temporaryFile(access: ClusterAccess): { readonly file: string; readonly write: string } {
  const isKubernetes = access.platform === 'kubernetes';
  const file = `${isKubernetes ? '/tmp/' : ''}regionwise-rules.tmp`;
  return {
    file,
    write: isKubernetes ? `${execInPdPod(access, ' -i')} sh -c 'cat > ${file}'` : `cat > ${file}`,
  };
}

/** Returns the commands that write `items` to a JSON file where pd-ctl runs, and then pass that file to `command`. */
export function pdCommandsWithFile(
  access: ClusterAccess,
  command: string,
  items: readonly object[],
): string[] {
  const { file, write } = temporaryFile(access);
  const lines = items.map((item, index) => `  ${JSON.stringify(item)}${index < items.length - 1 ? ',' : ''}`);
  return [withHereDocument(write, ['[', ...lines, ']']), pdCommand(`${command} --in=${file}`)];
}

/** Returns the commands that pass the output of the shell command `source` to `command`, as a file. */
export function pdCommandsWithOutput(access: ClusterAccess, command: string, source: string): string[] {
  const { file, write } = temporaryFile(access);
  const sink = access.platform === 'kubernetes' ? `| ${write}` : `> ${file}`;
  return [`${source} ${sink}`, pdCommand(`${command} --in=${file}`)];
}

/** Identifies a store by its address, and by PD's id if a dump has the id. */
export interface StoreHandle {
  readonly address: string;
  readonly id?: number | undefined;
}

/**
 * Returns PD's ids of the stores as one comma-separated word. If an id is unknown, the shell function `store_id` from
 * `setup.ts` asks PD when the command runs.
 */
export function storeIdsWord(access: ClusterAccess, stores: readonly StoreHandle[]): string {
  const addressOf = (address: string) =>
    access.platform === 'kubernetes' ? podAddressWord(access, address) : shellWord(hostPort(address));
  return stores.every(({ id, address }) => id !== undefined && !access.podVariables?.has(address))
    ? stores.map(({ id }) => id).join(',')
    : `"$(store_id ${stores.map(({ address }) => addressOf(address)).join(' ')})"`;
}

/** Returns TiUP's stores as arguments for the shell function `store_values` and its callers. */
export function storeWords(stores: readonly StoreHandle[]): string {
  return stores.map(({ id, address }) => id ?? shellWord(hostPort(address))).join(' ');
}

/** Returns a command that fails unless a field of `pd-ctl store` matches `pattern` for each of TiUP's stores. */
export function expectStores(stores: readonly StoreHandle[], field: string, pattern: string): string {
  return `stores_have ${field} ${shellWord(pattern)} ${storeWords(stores)}`;
}

/**
 * Returns the commands that cancel the removal of an Offline store. pd-ctl has `cancel-delete` since v6.1.0, so older
 * versions need curl. An unknown version counts as recent.
 */
export function cancelRemoval(access: ClusterAccess, store: StoreHandle): string[] {
  const hasCancelDelete = access.version === '' || atLeast(access.version, 'v6.1.0');
  const curl = `${access.platform === 'kubernetes' ? `${execInPdPod(access)} ` : ''}curl -fgsS -X POST${tlsFlags(access)}`;
  const id = storeIdsWord(access, [store]);
  return [
    hasCancelDelete
      ? pdCommand(`store cancel-delete ${id}`)
      : `${curl} ${pdUrl(access)}"/pd/api/v1/store/${id.replaceAll('"', '')}/state?state=Up"`,
  ];
}
