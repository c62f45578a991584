/** Picking an OpenSCAD file, or a ZIP file that has one with its fonts, pictures and libraries. */
import { FileCode } from 'lucide-react';
import { useState } from 'react';
import { MAX_TEMPLATE_ZIP } from '#shared/contract/library.ts';
import { MAX_TEMPLATE_LENGTH } from '#shared/domain/parts/template-schema.ts';
import { Allowed } from '../../components/allowed.tsx';
import { BusyButton } from '../../components/busy-button.tsx';
import { useClients } from '../../store/clients.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { clearMessage, showMessage } from '../../store/ui-store.ts';
import { formatTransferError } from '../files/library-client.ts';
import { pickFiles } from '../files/uploads/file-picker.tsx';
import { MAX_SOURCE_BYTES, type SourceFile, stemOf, templatesInZip } from './template-files.ts';

/** `zip` is the ID of the ZIP file that it came in, if any. */
export type PickedTemplate = Readonly<{ name: string; source: string; zip?: string }>;

type ButtonProps = Readonly<{ label: string; scope: string; onPick: (template: PickedTemplate) => void }>;

/** Whoever has more in one ZIP file has a whole library's examples in it. */
const MAX_OFFERED = 12;

export function PickTemplateButton({ label, scope, onPick }: ButtonProps) {
  const translator = useTranslator();
  const { t, number } = translator;
  const { library } = useClients();
  const [isUploading, setUploading] = useState(false);
  const [offer, setOffer] = useState<Readonly<{ zip: File; sources: readonly SourceFile[] }> | null>(null);

  const upload = async (template: PickedTemplate, zip: File) => {
    setUploading(true);
    const { signal } = new AbortController();
    const result = await library.upload(zip, { template: true, signal, onProgress: () => undefined });
    setUploading(false);
    if (result.ok) onPick({ ...template, zip: result.id });
    else showMessage(scope, formatTransferError(translator, result.error));
  };

  const take = async ({ path, source }: SourceFile, zip?: File) => {
    setOffer(null);
    const template = { name: stemOf(path), source };
    if (source.length > MAX_TEMPLATE_LENGTH)
      showMessage(scope, t('personalised.template.tooLong', { max: number(MAX_TEMPLATE_LENGTH) }));
    else if (zip) await upload(template, zip);
    else onPick(template);
  };

  const readZip = async (zip: File) => {
    const sources = templatesInZip(new Uint8Array(await zip.arrayBuffer()));
    const [first, second] = sources;
    if (second) setOffer({ zip, sources: sources.slice(0, MAX_OFFERED) });
    else if (first) await take(first, zip);
    else showMessage(scope, t('personalised.template.noSource'));
  };

  const read = async ([file]: readonly File[]) => {
    if (file === undefined) return;
    clearMessage(scope);
    if (!/\.zip$/i.test(file.name))
      await take({ path: file.name, source: await file.slice(0, MAX_SOURCE_BYTES).text() });
    else if (file.size > MAX_TEMPLATE_ZIP.bytes) showMessage(scope, t('libraryErrors.templateZipTooLarge'));
    else await readZip(file);
  };

  return (
    <Allowed needs="part.addTemplate">
      <BusyButton
        busy={isUploading}
        icon={<FileCode size={16} />}
        onClick={() => pickFiles('.scad,.zip', (files) => void read(files))}
      >
        {label}
      </BusyButton>
      {offer && (
        <div className="template-offer" role="group" aria-label={t('personalised.template.which')}>
          <p role="status">{t('personalised.template.which')}</p>
          {offer.sources.map((source) => (
            <button
              key={source.path}
              type="button"
              className="button"
              onClick={() => void take(source, offer.zip)}
            >
              {source.path}
            </button>
          ))}
        </div>
      )}
    </Allowed>
  );
}
