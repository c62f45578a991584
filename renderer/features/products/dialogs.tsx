import { z } from 'zod';
import { dialog, recordDialog } from '../../components/define-dialog.tsx';
import { CreateProduct, EditProduct } from './product-forms.tsx';
import { CountStock, ReplaceFile } from './stock-forms.tsx';

export const PRODUCT_DIALOGS = {
  'product.create': dialog(CreateProduct, {
    sku: z.string().optional(),
    files: z.array(z.string()).readonly().optional(),
  }),
  'product.edit': recordDialog('product', EditProduct),
  'product.count': recordDialog('product', CountStock),
  'product.replaceFile': recordDialog('product', ReplaceFile),
};
