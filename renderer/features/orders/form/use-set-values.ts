import { useFormContext } from 'react-hook-form';
import type { Values } from '../../../components/forms/resolver.ts';

/** Returns a function that sets the fields that `change` returns, given the current ones. */
export function useSetValues(): (change: (values: Values) => Values) => void {
  const { getValues, setValue, clearErrors } = useFormContext<Values>();
  return (change) => {
    const next = change(getValues());
    for (const [name, value] of Object.entries(next)) setValue(name, value, { shouldDirty: true });
    clearErrors(Object.keys(next));
  };
}
