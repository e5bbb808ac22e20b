export function buildReportScript(): Promise<{ readonly text: string; readonly inputs: readonly string[] }>;
