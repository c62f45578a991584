import { Download } from 'lucide-react';
import { useState } from 'react';
import { BusyButton } from '../../components/busy-button.tsx';
import { formatExportError } from '../../store/files/format-file-error.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { showMessage } from '../../store/ui-store.ts';

type Props = Readonly<{ label: string; save: () => Promise<Parameters<typeof formatExportError>[1] | null> }>;

export function ExportButton({ label, save }: Props) {
  const translator = useTranslator();
  const [busy, setBusy] = useState(false);
  const run = async () => {
    setBusy(true);
    const error = await save();
    setBusy(false);
    if (error !== null) showMessage('page', formatExportError(translator, error));
  };
  return (
    <BusyButton busy={busy} icon={<Download size={15} />} onClick={() => void run()}>
      {label}
    </BusyButton>
  );
}
