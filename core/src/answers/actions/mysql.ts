import { sanitizeLine } from '../../base/messages/sanitize';
import { shellWord, withInput, wordOr } from './shell';

/** A statement for TiDB's own port. Names to be filled in stand in `${…}`, which the shell replaces. */
export function mysql(tidbAddress: string | undefined, statement: string): string {
  return `${client(tidbAddress)} -e "${statement}"`;
}

/** The same for a statement with names from files, of which the shell must change nothing. */
export function mysqlAsWritten(
  tidbAddress: string | undefined,
  statement: string,
  needsDatabase: boolean,
): string {
  const command = `${client(tidbAddress)}${needsDatabase ? ` -D ${wordOr('DATABASE', undefined)}` : ''}`;
  // As input, names in backticks and quoted constraints need no escapes.
  return /[`$']/.test(statement)
    ? withInput(command, [`${sanitizeLine(statement)};`])
    : `${command} -e ${shellWord(statement)}`;
}

function client(tidbAddress = ''): string {
  const { host, port } = partsOf(tidbAddress);
  return `mysql -h ${wordOr('TIDB', host)} -P ${shellWord(port === '' ? '4000' : port)} -u root -p`;
}

/** `ADDR:PORT`; an address of IPv6 stands in brackets there, and without them here. */
export function partsOf(address: string): { readonly host: string; readonly port: string } {
  const cut = address.lastIndexOf(':');
  return { host: address.slice(0, Math.max(0, cut)).replace(/^\[|\]$/g, ''), port: address.slice(cut + 1) };
}
