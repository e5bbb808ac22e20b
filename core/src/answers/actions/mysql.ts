/** Builds the commands that run SQL on TiDB with the mysql client. */

import { sanitizeLine } from '../../base/messages/sanitize';
import { shellWord, withInput, wordOr } from './shell';

/** Returns a mysql command that runs `statement` on TiDB's own port. The shell expands each `${…}` in the statement. */
export function mysql(tidbAddress: string | undefined, statement: string): string {
  return `${client(tidbAddress)} -e "${statement}"`;
}

/** Returns a mysql command for a statement with names from files. The shell expands nothing in the statement. */
export function mysqlAsWritten(
  tidbAddress: string | undefined,
  statement: string,
  needsDatabase: boolean,
): string {
  const command = `${client(tidbAddress)}${needsDatabase ? ` -D ${wordOr('DATABASE', undefined)}` : ''}`;
  // On standard input, names in backticks and quoted constraints need no escapes.
  return /[`$']/.test(statement)
    ? withInput(command, [`${sanitizeLine(statement)};`])
    : `${command} -e ${shellWord(statement)}`;
}

function client(tidbAddress = ''): string {
  const { host, port } = partsOf(tidbAddress);
  return `mysql -h ${wordOr('TIDB', host)} -P ${shellWord(port === '' ? '4000' : port)} -u root -p`;
}

/** Splits `ADDR:PORT` into host and port, and removes the brackets around an IPv6 address. */
export function partsOf(address: string): { readonly host: string; readonly port: string } {
  const cut = address.lastIndexOf(':');
  return { host: address.slice(0, Math.max(0, cut)).replace(/^\[|\]$/g, ''), port: address.slice(cut + 1) };
}
