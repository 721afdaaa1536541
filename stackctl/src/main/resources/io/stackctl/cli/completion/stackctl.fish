# Completion of stackctl for fish. The tool itself says what may come next.
function __stackctl_complete
    set -l words (commandline -opc)
    # A quote that is still open is fish's.
    set -l typed (commandline -ct | string replace -r '^["\']' '')
    set -l before (string match -r -- '^--[^=]*=' "$typed")
    set -l value (string replace -r -- '^--[^=]*=' '' "$typed")
    # The CLI limits its own wait for the cluster. ssh must not ask for a password.
    for line in (env SSH_ASKPASS=false SSH_ASKPASS_REQUIRE=force $words[1] __complete -- $words[2..-1] "$typed" 2>/dev/null </dev/null)
        switch $line
            case ':files*'
                string replace -r -- '^' "$before" (__fish_complete_path "$value")
            case ':folders*'
                string replace -r -- '^' "$before" (__fish_complete_directories "$value" '')
            case '*'
                echo $line
        end
    end
end
complete -c stackctl -f -a '(__stackctl_complete)'
