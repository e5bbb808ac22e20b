/** Builds the commands that run SQL on TiDB with the mysql client. */

import { sanitizeLine } from '../../base/messages/sanitize';
import { shellWord, withHereDocument, wordOrVariable } from './shell';

/**
 * Returns a mysql command that runs `statement` on a TiDB server directly. The shell expands each `${…}` in the
 * statement.
 */
export function mysqlCommand(tidbAddress: string | undefined, statement: string): string {
  return `${clientCommand(tidbAddress)} -e "${statement}"`;
}

/**
 * Returns a mysql command in whose statement the shell expands nothing. Use it for statements with names from the
 * user's files. With `needsDatabase`, the shell variable `DATABASE` selects the database.
 */
export function mysqlAsWritten(
  tidbAddress: string | undefined,
  statement: string,
  needsDatabase: boolean,
): string {
  const command = `${clientCommand(tidbAddress)}${needsDatabase ? ` -D ${wordOrVariable('DATABASE', undefined)}` : ''}`;
  // A statement with backticks, dollar signs or quotes goes to standard input, where they need no escapes.
  return /[`$']/.test(statement)
    ? withHereDocument(command, [`${sanitizeLine(statement)};`])
    : `${command} -e ${shellWord(statement)}`;
}

function clientCommand(tidbAddress = ''): string {
  const { host, port } = splitHostPort(tidbAddress);
  return `mysql -h ${wordOrVariable('TIDB', host)} -P ${shellWord(port === '' ? '4000' : port)} -u root -p`;
}

/** Splits `ADDR:PORT` into host and port, and removes the brackets around an IPv6 address. */
export function splitHostPort(address: string): { readonly host: string; readonly port: string } {
  const colonIndex = address.lastIndexOf(':');
  return {
    host: address.slice(0, Math.max(0, colonIndex)).replace(/^\[|\]$/g, ''),
    port: address.slice(colonIndex + 1),
  };
}
