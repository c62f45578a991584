import type { PrinterFault } from '#shared/contract/printer-status.ts';
import type { CameraFinding } from '#shared/domain/machines/schema.ts';
import { live } from '#shared/i18n/en/live.ts';

/** The fault for what a printer has detected. It has an English `text` for programs, whereas screens translate `finding`. */
export const findingFault = (finding: CameraFinding, code: string): PrinterFault => ({
  kind: 'attention',
  code,
  text: live.findings[finding],
  finding,
});
