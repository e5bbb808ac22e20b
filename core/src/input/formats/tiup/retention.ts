/** Reads Prometheus's retention time and size as TiUP does. */

const defaultRetention = '30d';

/**
 * Returns the name of the field that TiUP reads the time from. TiUP uses the deprecated `storage_retention` only if
 * `storage_retention_time` is empty.
 */
export function retentionTimeField(fieldText: (field: string) => string | undefined): string {
  return fieldText('storage_retention_time') ? 'storage_retention_time' : 'storage_retention';
}

/**
 * Returns the effective retention time. TiUP accepts only a positive whole number of days, and silently uses 30 days
 * otherwise.
 */
export function retentionTime(text: string): string {
  const trimmed = text.trim();
  return /^[1-9]\d*d$/.test(trimmed) ? trimmed : defaultRetention;
}

/**
 * Returns the effective retention size in upper case. Returns '', which means no limit, if the text is not an integer
 * with a Prometheus unit.
 */
export function retentionSize(text: string): string {
  const size = text.trim().toUpperCase();
  return /^[1-9]\d*(?:B|KB|MB|GB|TB|PB|EB)$/.test(size) ? size : '';
}
