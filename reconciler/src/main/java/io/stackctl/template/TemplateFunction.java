package io.stackctl.template;

import java.util.List;

/** A function that a template can call by name. */
public interface TemplateFunction {
    /** Returns the result, or throws a {@link TemplateException} if the arguments are invalid. */
    Value call(List<Value> arguments);
}
