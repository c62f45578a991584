/** Adding and replacing an OpenSCAD template. */
import { FileCode } from 'lucide-react';
import { MAX_TEMPLATE_LENGTH, type Part } from '#shared/domain/parts/schema.ts';
import { parametersOf } from '#shared/domain/templates/parameters.ts';
import { Allowed } from '../../components/allowed.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { showMessage } from '../../store/ui-store.ts';
import { pickFiles } from '../files/uploads/file-picker.tsx';

type ButtonProps = Readonly<{ label: string; scope: string; onPick: (name: string, source: string) => void }>;

export function PickTemplateButton({ label, scope, onPick }: ButtonProps) {
  const { t, number } = useTranslator();
  const read = async ([file]: readonly File[]) => {
    if (file === undefined) return;
    // No character takes more than four bytes.
    const source = await file.slice(0, 4 * MAX_TEMPLATE_LENGTH + 4).text();
    if (source.length <= MAX_TEMPLATE_LENGTH) onPick(file.name.replace(/\.scad$/i, ''), source);
    else showMessage(scope, t('personalised.template.tooLong', { max: number(MAX_TEMPLATE_LENGTH) }));
  };
  return (
    <Allowed needs="part.addTemplate">
      <button
        type="button"
        className="button"
        onClick={() => pickFiles('.scad', (files) => void read(files))}
      >
        <FileCode size={16} />
        {label}
      </button>
    </Allowed>
  );
}

/** Goes on the page of a part that is a template. */
export function TemplatePanel({ part: { id, template } }: Readonly<{ part: Part }>) {
  const { t, andList } = useTranslator();
  const run = useRunCommand();
  const names = parametersOf(template ?? '').map(({ name }) => name);
  return (
    <section className="card page-part" aria-label={t('personalised.template.title')}>
      <h2>{t('personalised.template.title')}</h2>
      <p className="muted">{t('personalised.template.description')}</p>
      <p className="file">
        {names.length > 0
          ? t('personalised.template.parameters', { names: andList(names) })
          : t('personalised.template.noParameters')}
      </p>
      <div className="button-row">
        <PickTemplateButton
          label={t('personalised.template.replace')}
          scope={`part:${id}`}
          onPick={(_, source) => run({ type: 'part.setTemplate', id, source }, `part:${id}`)}
        />
      </div>
    </section>
  );
}
