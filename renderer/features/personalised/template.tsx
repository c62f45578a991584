/** A template on its part's page. */
import type { Part } from '#shared/domain/parts/schema.ts';
import { parametersOf } from '#shared/domain/templates/parameters.ts';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { PickTemplateButton } from './pick-template.tsx';
import { TemplateTrial } from './trial.tsx';

export function TemplatePanel({ part }: Readonly<{ part: Part }>) {
  const { t, andList } = useTranslator();
  const run = useRunCommand();
  const { id, template } = part;
  const scope = `part:${id}`;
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
      <TemplateTrial template={part} scope={scope} />
      <div className="button-row">
        <PickTemplateButton
          label={t('personalised.template.replace')}
          scope={scope}
          onPick={({ source, zip }) => run({ type: 'part.setTemplate', id, source, zip }, scope)}
        />
      </div>
    </section>
  );
}
