# Completion of stackctl for bash. The tool itself says what may come next.
_stackctl() {
  local rest=${COMP_LINE:0:COMP_POINT} next typed=$rest word='' prefix line index separator name
  local -a words=()
  # Bash parts words at = and : too. They are put together again as they stand in the line, which ends where the cursor is.
  for ((index = 0; index <= COMP_CWORD; index++)); do
    next=${rest#"${rest%%[![:space:]]*}"}
    typed=$next
    ((index == COMP_CWORD)) || typed=${COMP_WORDS[index]}
    if [[ $index != 0 && $next == "$rest" ]]; then
      word+=$typed
    else
      ((index == 0)) || words+=("${word//[\"\']/}")
      word=$typed
    fi
    rest=${next#"$typed"}
  done
  [[ $typed != [=:] ]] || typed=
  # Bash 3.2, which macOS has, does not split COMP_WORDS there, but still replaces only the last part.
  for separator in '=' ':'; do
    [[ ${COMP_WORDBREAKS-} != *"$separator"* || $typed == *[\"\'\\]* ]] || typed=${typed##*"$separator"}
  done
  prefix=${word%"$typed"}
  # A quote that is still open is bash's.
  word=${word#[\"\']}
  prefix=${prefix#[\"\']}

  COMPREPLY=()
  while IFS=$'\t' read -r line _; do
    case $line in
      :files | :folders)
        compopt -o filenames 2>/dev/null
        while IFS= read -r name; do
          COMPREPLY+=("$name")
        done < <(if [[ $line == :files ]]; then compgen -f -- "$typed"; else compgen -d -- "$typed"; fi)
        ;;
      *) COMPREPLY+=("${line#"$prefix"}") ;;
    esac
  # The CLI limits its own wait for the cluster. ssh must not ask for a password.
  done < <(SSH_ASKPASS=false SSH_ASKPASS_REQUIRE=force "${words[0]/#\~/$HOME}" __complete -- "${words[@]:1}" "$word" 2>/dev/null </dev/null)
}
# Bash 3.2 has no compopt, and needs this option to quote file names and to end directories with a slash.
if type compopt >/dev/null 2>&1; then complete -F _stackctl stackctl; else complete -o filenames -F _stackctl stackctl; fi
