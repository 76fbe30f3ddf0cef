/** Preloaded into Slidev's development server, which would otherwise exit on one malformed request. */
import { surviveErrors } from './survive-errors.ts'

surviveErrors()
