/** The thread that reads workbooks and text files. */
import { serveRequests } from '../../../platform/serve-requests.ts';
import { readText } from './text.ts';
import { readWorkbook } from './workbook.ts';

export type ReadRequest = Readonly<{ as: 'text' | 'workbook'; bytes: Uint8Array; sheet?: string }>;

serveRequests(({ as, bytes, sheet }: ReadRequest) =>
  as === 'text' ? readText(bytes) : readWorkbook(bytes, sheet),
);
